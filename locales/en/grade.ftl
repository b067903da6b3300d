## Grading a class: files that can't be read

gradebook-error-too-large = The file is larger than { $megabytes } MB. Remove the columns that you don't need, or split the file.
gradebook-error-unpacked-too-large = The workbook holds more than { $megabytes } MB of data. Save the sheet with the answers as CSV.
gradebook-error-too-many-rows = The file has more than { $thousands },000 rows. Split it into smaller files.
gradebook-error-too-many-columns = The file has more than { $thousands },000 columns. Remove the columns that you don't need.
gradebook-error-too-many-cells = The file has more than { $millions } million cells. Remove the columns that you don't need, or split the file.
gradebook-error-not-a-table = This isn't a table. Export the answers as CSV, TSV or xlsx.
gradebook-error-not-unicode = This file isn't Unicode text or a readable workbook. Save it as "CSV UTF-8", or as xlsx without a password.
gradebook-error-workbook = This file is a damaged workbook, or another kind of archive such as .ods, .numbers or .zip. Unzip it, or save it as xlsx or CSV.
gradebook-error-unclosed-quote = Row { $row }, which starts with "{ $start }", has an unclosed quotation mark. Remove the mark, or escape it by doubling it.
gradebook-error-unknown-exercise = There is no built-in exercise with the ID “{ $id }”.
gradebook-error-not-an-exercise-link = This link doesn't open an exercise. Use the link that you gave to your students.
gradebook-error-invalid-exercise = This isn't a valid exercise: { $reason }
gradebook-empty = The file contains no answers.

## Columns, students and results

gradebook-column = { $letter } ({ $header })
gradebook-column-by-value = { $letter } (starts with “{ $value }”)
gradebook-untitled = Untitled exercise
gradebook-unnamed = Response { $number }
gradebook-exercise-link-only = This link opens the exercise, but it doesn't include the student's run.
gradebook-no-linked-exercise = The link doesn't name a built-in exercise or one that you added.
gradebook-note-other-exercise = The link is for a different exercise, “{ $title }”. It was graded against the selected exercise.
gradebook-note-other-fencing = The exercise has “fencing: on”, which gives every leader a token, whereas this run has “auto”, as links from earlier releases do. To grade it as it was run, write “fencing: auto” in the exercise.
gradebook-note-altered-exercise = The exercise in the link differs from the selected one. The answer was graded against the selected exercise.
gradebook-note-several-runs = The cell contains { $count } different runs. The first one was graded.
gradebook-note-other-column = Column { $column } contains a run that wasn't graded.
gradebook-note-resubmission = This is submission { $number } from this student.
gradebook-note-superseded = This student has a later submission.
gradebook-note-uncertain-order = The timestamps don't show which of this student's submissions is the latest, so the one further down in the file is taken as the latest.
gradebook-and-more = { $count } more
# The header of the sample CSV file. Keep the commas.
gradebook-sample-header = Timestamp,Name,Exercise 1,Exercise 2

## The command line. Each message follows a file name, and those that end in a colon are followed by a list.

gradebook-cli-sheet = using the sheet "{ $sheet }"
gradebook-cli-header = header in row { $row }
gradebook-cli-no-header = no header row
gradebook-cli-title = title in row { $row } ("{ $text }"); if that is a student, use --header-row 0
gradebook-cli-names =
    names from { $count ->
        [one] column
       *[other] columns
    } { $columns }
gradebook-cli-no-names = no name column; use --name-column to choose one
gradebook-cli-answers = answers from column { $column }
gradebook-cli-order = latest submissions chosen by column { $column }
gradebook-cli-row-order = no timestamps found; each student's last row counts as the latest submission
gradebook-cli-warning = warning: { $message }
gradebook-cli-note = warning: { $student }: { $note }
gradebook-cli-which-sheet = several sheets could hold the answers to this exercise; choose one with --sheet:
gradebook-cli-which-answers = several columns could hold the answers to this exercise; choose one with --answer-column:
gradebook-cli-no-answers = no cell contains a link to a run; to grade a column anyway, choose it with --answer-column:
gradebook-cli-which-names = it isn't clear which column holds the names; use --name-column once, twice to join two columns, or with "none":
gradebook-cli-unknown-sheet = there is no sheet "{ $sheet }"; the sheets are:
gradebook-cli-unknown-column = "{ $column }" doesn't identify exactly one column; use the letter of one of these:
gradebook-cli-unknown-row = row { $row } is blank or doesn't exist, so it can't be the header

## The page

gradebook-back = For teachers
gradebook-title = Grade a class
gradebook-intro = Collect your students' answer links with any form, then open the export here. Each run is replayed and checked against the exercise's goal. You can download the results as CSV, with a numeric “score” column (1 or 0).
gradebook-privacy = Grading runs in your browser. Nothing is uploaded or saved.
gradebook-drop = Drop a form export here
gradebook-formats = CSV, TSV or xlsx from Google Forms, Microsoft Forms, Moodle, Canvas or any spreadsheet. Up to { $megabytes } MB and { $thousands },000 rows.
gradebook-choose-file = Choose file
gradebook-try-sample = Try a sample
gradebook-paste-label = Or paste spreadsheet cells or a list of links
gradebook-grade-pasted = Grade pasted text
gradebook-source-pasted = Pasted text
gradebook-source-sample = Sample class
gradebook-one-file = Drop one file at a time.
gradebook-file-error = { $name }: { $reason }
gradebook-unreadable-file = The file couldn't be read.
gradebook-row-count =
    { $count ->
        [one] { $count } response
       *[other] { $count } responses
    }
gradebook-start-over = Grade another file
gradebook-reopen = Return to “{ $name }”
gradebook-reading = Reading row { $done } of { $total }…
gradebook-grading = Grading response { $done } of { $total }…

gradebook-exercise = Exercise
gradebook-detect = Detect from the answers
gradebook-own-exercise = Use your own exercise
gradebook-own-label = Exercise link, or the contents of an exercise file
gradebook-own-add = Use this exercise
gradebook-own-file = Choose exercise file
gradebook-own-added = Added “{ $title }”.
gradebook-group-matching = Matches the answers
gradebook-group-own = Your exercises
gradebook-group-builtin = Built-in exercises
gradebook-per-link = The exercise named in each link

gradebook-columns = Columns
gradebook-choose = Choose…
gradebook-none = None
gradebook-sheet = Sheet
gradebook-header-row = Header row
gradebook-title-only = Only a title: { $title }
gradebook-row-option = Row { $number }: { $preview }
gradebook-names = Name column
gradebook-names-second = Second name column
gradebook-answers = Answer column
gradebook-add-column = Add an answer column
gradebook-remove-column = Remove
gradebook-remove-column-label = Remove column { $column }
gradebook-ask-sheet = Several sheets contain answers: { $sheets }. Choose the one to grade.
gradebook-ask-names = Which column holds the students' names? Candidates: { $columns }.
gradebook-ask-column = Add an answer column to see the results.
gradebook-no-runs = No cell contains a link to a run. If your cells show text that links to the runs, download the sheet as xlsx, which keeps hyperlinks.
gradebook-ask-among = Which exercise did you assign? These answers fit: { $exercises }.
gradebook-ask-unknown = These answers don't match a built-in exercise. Choose one, or add your own below.
gradebook-ask-mixed = The links in this column are for different exercises. Choose one, or choose “The exercise named in each link”.
gradebook-ask-contested = More than one column could hold the answers to { $exercise }. Choose this column's exercise, or remove the column.
gradebook-quoted = “{ $title }”
gradebook-basis-header = Detected from the column header.
gradebook-basis-links = Detected from the answer links.
gradebook-basis-runs = Inferred from the runs. Check that this is the exercise you assigned.
gradebook-basis-students = This custom exercise comes from the students' links. Check its goal, or add your own copy below.
gradebook-goal = Goal: { $goal }.
gradebook-trivial-goal = This goal is met without any faults, so an empty run will pass.
gradebook-open-exercise = Open exercise

gradebook-results = Results
gradebook-waiting = Answer the questions above to see the results.
gradebook-done =
    { $count ->
        [one] Graded { $count } answer.
       *[other] Graded { $count } answers.
    }
gradebook-no-exercise = No exercise
gradebook-summary-solved = { $solved } of { $total } solved
gradebook-summary-rest = The rest: { $list }
gradebook-summary-not-solved = { $count } not solved
gradebook-summary-unreadable = { $count } unreadable
gradebook-summary-missing = { $count } missing
gradebook-summary-flagged = Counted above, but worth checking: { $list }
gradebook-summary-identical = { $count } identical to another student's answer
gradebook-summary-mismatched = { $count } linked to a different exercise
gradebook-download = Download CSV
gradebook-latest-only = Count only each student's latest submission
gradebook-order = The latest submission is chosen by column { $column }.
gradebook-row-order = No timestamps were found, so each student's last row counts as the latest submission.
gradebook-filter = Show
gradebook-filter-all = All answers
gradebook-filter-unsolved = Not solved
gradebook-filter-flagged = Identical or flagged
gradebook-filter-empty = No answers match this filter.
gradebook-show-more = Show more ({ $count } left)
gradebook-heading-student = Student
gradebook-heading-result = Result
gradebook-heading-reason = Reason
gradebook-solved = Solved
gradebook-not-solved = Not solved
gradebook-unreadable = Unreadable
gradebook-missing = No answer
gradebook-reached =
    Reached the goal with { $count ->
        [one] { $count } fault
       *[other] { $count } faults
    }.
gradebook-reached-with-par =
    Reached the goal with { $count ->
        [one] { $count } fault
       *[other] { $count } faults
    } (par { $par }).
gradebook-same-as =
    { $count ->
        [one] Same answer as one other student: { $names }
       *[other] Same answer as { $count } other students: { $names }
    }
gradebook-replay = Replay
gradebook-replay-label = Replay the answer from { $name } in a new tab
