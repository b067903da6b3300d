### The Learn pages: lessons, practice, interview prep, exercises, scenes and the cheat sheet.

## Overview

learn-title = Learn
learn-guide = Read the guide
learn-guide-about = From one server to fencing tokens in 15 minutes. After it, you can skip Fundamentals.
learn-intro = Learn leader election in short lessons. Each one plays a simulation and asks you to predict what happens next.
learn-intro-new = New to leader election? Begin with the 15-minute guide. Short lessons then take you further.
learn-all-lessons = All lessons
learn-practice = Practice
learn-practice-about = Predict what happens next in random scenarios. Questions that you miss come back later.
learn-interview-prep = Interview prep
learn-interview-prep-about = Interview tomorrow? Follow a 15-minute or 60-minute plan with model answers.
learn-interview-prep-open = Prepare for an interview
learn-for-teachers = For teachers
learn-for-teachers-about = Get a ready-made lecture, worksheets, exercises and grading in the browser.
learn-for-teachers-open = Plan a class
learn-test-yourself = Test yourself
learn-reference = Reference
learn-start-with = Start with “{ $title }”
learn-real-systems = Real systems
learn-real-systems-about = Default settings, fencing and well-known failures in etcd, Kafka, ZooKeeper, Kubernetes and other systems.
learn-glossary = Glossary
learn-glossary-about = The standard terms of leader election, and what other systems call them.
learn-cheat-sheet = Cheat sheet
learn-cheat-sheet-about = The key trade-offs on one printable page.
learn-prerequisites = Prerequisites: { $lessons }
learn-algorithm-and-minutes =
    { $algorithm }, { $minutes ->
        [one] 1 minute
       *[other] { $minutes } minutes
    }

## Course

course-title = Course
course-lessons = Course lessons
course-guide = The guide
course-start = Start the course
course-continue = Continue
course-progress = { $finished } of { $total } lessons finished
course-unit-progress = { $finished } of { $total } finished · { $minutes } min
course-covered-by-guide = Optional: covered by the guide
course-resume-at = Continue at step { $step }
course-finished = Finished
course-complete = You've finished the course.
course-open-exercises = Try the exercises
course-next-lesson = Next lesson
course-up-next = Up next: { $title }
course-practice = Practice questions

## Loading and errors

learn-loading = Loading
learn-not-found = Page not found
learn-no-such-page = This page doesn't exist.
learn-load-failed = Couldn't load this page. Check your connection and try again.
learn-no-algorithms = This build doesn't include any algorithms.
# The next three are followed by a reason, such as the two after them.
learn-lesson-failed = Can't play this lesson:{" "}
learn-question-run-failed = Can't play the simulation for this question:{" "}
learn-run-failed = Can't play this run:{" "}
learn-no-run = no run is loaded
learn-no-such-step = that step doesn't exist

## Lessons

learn-steps = Steps
learn-lesson-steps = Lesson steps
learn-step-name = Step { $number }: { $title }
learn-step-of = Step { $number } of { $total }
learn-step-without-rule = Rule disabled · Step { $number } of { $total }
learn-back = Back
learn-next = Next
learn-skip = Skip
learn-skip-ahead = Skip ahead
learn-replay = Replay
learn-step-position = Position in this step
learn-step-playback = Playback of this step
learn-watch-step = Watch how the cluster gets there.
learn-try-it-yourself = Try it yourself
learn-back-to-lesson = Back to the lesson
learn-sources-label = Sources:{" "}
learn-simulation = Simulation
learn-panels = Panels
learn-show-simulation = Show the simulation
learn-hide-simulation = Hide the simulation

## Predictions and practice

learn-correct-answer = Correct
learn-your-answer = Your answer
learn-correct = Correct.
learn-incorrect = Not quite.
learn-deciding-event = Deciding event:{" "}
learn-why = Why?
learn-watch-for-answer = Watch the simulation to see the answer.
learn-topic = Topic
learn-topic-basics = Fundamentals
learn-topic-studied = What you've studied
learn-any = Any
learn-difficulty = Difficulty
learn-easy = Easy
learn-medium = Medium
learn-hard = Hard
learn-next-question = Next question
learn-no-question-generated = Couldn't generate a question of this type. Choose “Next question” to try again.
learn-no-answers-yet = No answers yet
learn-score = { $correct } of { $total } correct
learn-reset-score = Reset score

## Interview prep

learn-mock-interviews = System designs
learn-questions = Questions
learn-all-questions = All questions
learn-question-to-review = Needs review
# Followed by a number.
learn-hint = Hint{" "}
learn-think-aloud = Answer out loud, as you would in the interview.
learn-start-timer = Start the timer
learn-show-answer = Show answer
answer-remember = Remember
answer-spoken = Say it like this
answer-myth-and-tip = Myth and tip
answer-checklist = Rate your answer with a checklist
answer-watch = Step through it
answer-end-free-play = Back to the example
learn-strong-answer = A strong answer{" "}
learn-related-lesson = Open the related lesson
learn-follow-ups = Follow-up questions
learn-time-left = Time left
learn-time-up = Time's up.
learn-mock-length = { $parts } parts, { $minutes } minutes of speaking time.
learn-mock-restart = Start over
learn-mock-resume-at = Continue at part { $number } of { $total }

## Study plans for an interview

plan-heading = My interview is tomorrow
plan-start = Start the plan
plan-see-steps = See the steps
plan-progress = { $finished } of { $total } steps finished, { $minutes } min left
plan-all-steps-finished = All { $total } steps finished. Good luck!
plan-minutes = { $minutes } min
plan-step-of = Step { $number } of { $total }
plan-next = Next in plan
plan-finish = Finish plan
plan-next-plan = Next: { $title }
plan-more-questions = Practice more questions
plan-activity-read = Model answer and simulation
plan-activity-answer = Answer out loud, then compare
plan-activity-mock = System design to draw and break
plan-activity-sheet = Read the one-page summary

## Teacher notes

learn-teacher-notes = Teacher notes
learn-teacher-notes-label = Teacher notes:{" "}
learn-open-lesson = Open the lesson
learn-print = Print
learn-duration-label = Duration:{" "}
learn-duration = { $minutes } minutes, including questions.
learn-objectives = Learning objectives
learn-misconceptions = Common misconceptions
learn-questions-and-answers = Questions and answers
learn-hands-on = Hands-on activity
learn-model-limits = Limitations of the model
learn-step-links = Links to each step
learn-link-read-only = Read-only view
# Follows "Read-only view, " as a second link.
learn-link-no-controls = with controls hidden
learn-source-label = Source:{" "}

## Real systems

learn-systems-intro = See how production systems elect a leader. Each page lists the system's default settings and includes a failure you can replay.
learn-all-systems = All systems
learn-system-failure = Replay a failure
learn-scenarios = Scenarios
learn-system-defaults = Default settings
learn-defaults-table = Defaults
learn-column-setting = Setting
learn-column-default = Default
learn-column-note = Notes
learn-system-fencing = How a stale leader is fenced
learn-system-fencing-gaps = What fencing doesn't cover
learn-system-failover = Failover time
learn-system-simplifications = What the simulation simplifies
learn-other-systems = Who leads in other systems
learn-other-systems-about = MongoDB, Spanner, Aurora, DynamoDB and Cassandra, in a few sentences each. Conclave doesn't simulate them.
learn-sources = Sources

## Incidents

incident-heading = Troubleshoot an incident
incident-before-fix = Before the fix
incident-after-fix = After the fix
incident-what-to-check = What to check
incident-what-to-change = What to change
incident-column-setting = Setting
incident-column-default = Default
incident-column-recommendation = Recommendation
incident-compare-recovery = Compare the recovery options in the Lab
incident-own-logs = Check your own logs
# The next two form one sentence. The first is a link.
incident-own-logs-link = Analyze your cluster's logs
incident-own-logs-how = {" "}to see when and why the leader changed. You can also use the command line:
incident-more = Background and sources

## Cheat sheet

cheat-sheet-title = Leader election cheat sheet
cheat-sheet-table = Trade-offs
cheat-sheet-column-algorithm = Algorithm
cheat-sheet-column-winner = Who wins
cheat-sheet-column-use = When to use it
cheat-sheet-question = Which algorithm should I use?
cheat-sheet-summary = A majority keeps a minority from electing its own leader, but only fencing protects an external store. The timeout decides most of the failover time.
cheat-sheet-column-complexity = Effort to build
cheat-sheet-column-consistency = Consistency
cheat-sheet-column-failover = Failover with a 1 s timeout
cheat-sheet-column-token = Fencing token
cheat-sheet-column-used-by = Used by
cheat-sheet-myth = Myth:
cheat-sheet-fact = Fact:
cheat-sheet-more = Myths and trade-offs
cheat-sheet-fencing = Fencing
cheat-sheet-drawing = While the old leader is paused, a new leader is elected and writes with token 34. The storage then rejects the old leader's write, because its token, 33, is lower.
cheat-sheet-old-leader = Old leader
cheat-sheet-new-leader = New leader
cheat-sheet-storage = Storage
cheat-sheet-paused = paused
cheat-sheet-elected = elected
cheat-sheet-write = write, token { $token }
cheat-sheet-accepted = highest token: 34
cheat-sheet-rejected = rejected: 33 < 34
cheat-sheet-method = Each time is the median over 100 seeds from a machine failure to a new leader, with five nodes and 10 to 20 ms latency, and links to that run. The timeout starts at the last heartbeat. The small differences aren't a ranking.
cheat-sheet-outliers = After a split vote, Raft waits for another timeout, so some of its runs take twice as long. That is rarer with its usual random range, which is wider than the 20% here. Zab's time includes synchronizing its followers. If only the process dies, Zab skips the timeout.
cheat-sheet-reproduce = Reproduce these numbers

## Review and progress

trainer-title = Review and progress
trainer-title-with-due = Review and progress ({ $count } due)
trainer-tabs = Practice pages
trainer-about = Repeat the questions you missed, and export your progress.
trainer-intro = Questions and design points that you miss come back after ten minutes, and again after one, three and seven days.
trainer-progress = Your progress
trainer-column-category = Category
trainer-column-seen = Items seen
trainer-column-correct = Times correct
trainer-column-missed = Times missed
trainer-row-interview = Interview questions
trainer-row-practice = Practice questions
trainer-row-exercises = Exercises
trainer-row-lessons = Lessons
trainer-data = Your data
trainer-privacy = Your progress is stored in this browser and never uploaded. Export your progress to move it to another device. The file includes your answers to exercises, your own exercises and your code.
trainer-may-be-evicted = This browser may delete your saved work, as Safari does after a week without a visit. Export a copy to keep it.
trainer-export = Export
trainer-import = Import
trainer-delete = Delete progress
trainer-deleted = Progress deleted.
trainer-deleted-kept = This browser still has the progress that you deleted. Restoring it also keeps what you have done since.
trainer-undo-delete = Undo delete
trainer-undo-reset = Undo reset
trainer-undo-restart = Undo start over
trainer-restored = Progress restored.
trainer-forget = Delete permanently
trainer-forgotten = Progress permanently deleted.
trainer-imported = Progress imported.
trainer-imported-partly = Part of the file is damaged. The rest was imported.
trainer-imported-designs = The file has another version of a design. The newer one is now your design, and its scorecard lists the other.
trainer-imported-code = To see an imported draft, open its task or the code editor and choose Switch version.
trainer-not-saved = Your latest work isn't saved, because browser storage is full or blocked.
trainer-export-now = Export your progress
trainer-import-failed = This file isn't a progress export. Look for a file named conclave-trainer.json.
trainer-rate = How did you do?
trainer-rate-correct = I got it
trainer-rate-missed = I missed it
trainer-rate-reading = Could you say this from memory?
trainer-rate-reading-correct = Yes
trainer-rate-reading-missed = Not yet
trainer-saved-correct = Saved.
trainer-saved-missed = Added to your review.
trainer-missed-points = Points you missed
trainer-read-more = Read more
review-title = Review
review-start = Review now
review-due =
    { $count ->
        [one] 1 card is due for review.
       *[other] { $count } cards are due for review.
    }
review-later =
    { $count ->
        [one] 1 card comes back { $wait }.
       *[other] { $count } cards come back { $wait }.
    }
review-in-minutes =
    { $minutes ->
        [one] in a minute
       *[other] in { $minutes } minutes
    }
review-in-hours =
    { $hours ->
        [one] in an hour
       *[other] in { $hours } hours
    }
review-in-days =
    { $days ->
        [one] in a day
       *[other] in { $days } days
    }
review-position = Card { $number } of { $total }
review-recall-lines = Say the three main points out loud.
review-predict = Predict what happens
review-open-part = See it in the design
review-finished = Review finished
review-result = You got { $correct } of { $total }.

## Exercises

exercise-list-title = Exercises
exercise-list-about = Inject faults into a cluster to reach a goal, and get instant feedback.
exercise-list-intro = Each exercise gives you a cluster, a goal and a set of faults you can inject. Your progress is checked as the simulation runs.
exercise-level-beginner = Beginner
exercise-level-intermediate = Intermediate
exercise-level-advanced = Advanced
exercise-solved-badge = {" "}· solved
exercise-all = All exercises
exercise-untitled = Untitled exercise
# The next four give the status of one goal.
exercise-status-missed = no longer possible
exercise-status-open = not met yet
exercise-status-holds = holds so far
exercise-status-met = met
exercise-fault-count =
    { $count ->
        [one] 1 fault
       *[other] { $count } faults
    }
exercise-solved = Solved
# Par is the target number of faults, as in golf. $faults is exercise-fault-count.
exercise-at-par = You used { $faults }, which matches par (the target number of faults).
exercise-under-par = You used { $faults } and beat par (the target number of faults), which is { $par }.
exercise-over-par = You used { $faults }. That counts, but can you do it with { $par }?
exercise-without-par = You used { $faults }.
exercise-will-fail = This won't last until the end of the run.
exercise-missed = A goal can no longer be met. Undo your last action or start over.
exercise-undo-hint = Undo that action or start over.
exercise-fault-rules = A fault counts only if it affects a working part of the cluster and isn't repaired right away.
exercise-starts-paused = This run has scripted events, so it starts paused. Press Play when you're ready.
exercise-showing-solution = This is the reference solution.
exercise-find-own = Start over to find your own.
exercise-own-run-kept = Your own run is kept. Choose “Back to my run” to return to it and its answer link.
exercise-other-answers = Your other answers
exercise-other-solved = Solved with { $faults }
exercise-other-unsolved = Unfinished, with { $faults }
exercise-not-saved = This work isn't saved, because browser storage is full or blocked. Copy its link before you close the tab.
exercise-start-over = Start over
exercise-show-solution = Show solution
exercise-back-to-own-run = Back to my run
exercise-next = Next exercise
exercise-more = More exercises
exercise-after-last = Next: interview prep
exercise-hand-in = Hand in your answer
exercise-hand-in-unsolved = Hand in an unfinished answer
exercise-hand-in-how = If this is for a class, send this link to your teacher. It replays your run and shows the result.
exercise-answer-link = Answer link
exercise-for-teachers = For teachers
exercise-hand-out-how = Give your students this link. Each student hands in an answer link. Students can see the hints and the solution.
exercise-hand-out-seed = Seed (optional). A different seed gives a student a different run.
exercise-hand-out-bad-seed = The seed must be a whole number, such as 17.

## A student's answer, opened from an answer link

exercise-answer-heading = Submitted answer
exercise-answer-not-solved = Not solved
exercise-answer-not-met = not met
exercise-answer-summary = The answer uses { $faults } and seed { $seed }.
exercise-answer-other-seed = The assigned seed was { $seed }.
exercise-answer-actions = Actions
exercise-answer-more-actions = The replay also includes { $count } more.
exercise-answer-replay = Replay
exercise-answer-try = Try this exercise
exercise-answer-damaged = This answer can't be opened
exercise-answer-damaged-help = Ask the student to copy the whole answer link and send it again.

## Exercises: allowed actions. The label is followed by a list of the phrases below.

exercise-allowed-label = Allowed actions:{" "}
exercise-allowed-all = inject any fault.
exercise-allowed-none = repairs and writes only.
exercise-repairs-allowed = You can always undo a fault, for example by restarting a node.
exercise-refused = This exercise doesn't allow the action “{ $action }”.
exercise-refused-in-steps = This exercise goes step by step, so time out one node at a time.
exercise-refused-over-limit =
    This exercise allows the action “{ $action }” only { $limit ->
        [one] once
       *[other] { $limit } times
    }, so nothing was changed.
exercise-allowed-list = { $rest } and { $last }.
exercise-allowed-limit =
    { $action } ({ $limit ->
        [one] once
       *[other] up to { $limit } times
    })
exercise-action-setting = change “{ $setting }”
exercise-action-crash = crash nodes
exercise-action-restart = restart nodes
exercise-action-wipe = wipe disks
exercise-action-power-off = power off machines
exercise-action-pause = pause nodes
exercise-action-resume = resume nodes
exercise-action-cut = cut individual links
exercise-action-restore-link = restore individual links
exercise-action-isolate = isolate nodes
exercise-action-reconnect = reconnect nodes
exercise-action-partition = partition the network
exercise-action-heal = heal the network
exercise-action-degrade-link = add latency or packet loss to links
exercise-action-drop = drop messages
exercise-action-duplicate = duplicate messages
exercise-action-delay = delay messages
exercise-action-deliver = deliver messages immediately
exercise-action-drift = add clock drift
exercise-action-slow-disk = slow down disks
exercise-action-write = send writes
exercise-action-read = send reads
exercise-action-timeout = force timeouts
exercise-action-transfer = transfer leadership
exercise-action-step-down = make leaders step down
exercise-action-write-batch = send batches of writes
exercise-action-add-member = add members
exercise-action-promote-learner = promote learners
exercise-action-remove-member = remove members
exercise-action-change-voters = change the set of voters
exercise-action-disable-rules = disable rules
exercise-action-forget-leader = make nodes forget their leader
exercise-action-freeze-agent = freeze agents
exercise-action-hold = wait for the next event
exercise-action-expire = let timers expire
exercise-action-flush = complete disk writes

## Creating an exercise

exercise-create-heading = Create an exercise for your class
exercise-create-how = Act out the solution on the Play page. Then choose “Share”, or paste the link to your run here.
exercise-create-link = Link to a run
exercise-create = Create an exercise
exercise-own-list = Your exercises in this browser
exercise-new = New exercise
exercise-new-how = The actions in this run become the reference solution. Choose the goals and write the instructions.
exercise-new-no-goals = No fault changes the outcome of this run, so it makes a question for paper: students work out the first election by hand, and you get an answer key. For an exercise that is graded automatically, inject a fault on the Play page first.
exercise-new-title = Title
exercise-new-instructions = Instructions
exercise-new-goals = Goals
exercise-new-limit = Maximum number of faults
exercise-new-no-limit = No limit
exercise-new-limit-hint = Your solution uses { $faults }. An answer that exceeds the limit isn't solved.
exercise-new-limit-invalid = Enter a whole number of at least { $count }, which your solution needs, or leave the field empty.
exercise-other-versions = Other versions
exercise-share = Share with your class
exercise-share-link = Link for students
exercise-share-how = Each student solves the exercise and hands in an answer link. The link below doesn't include your solution.
exercise-grade = Grade the answers
exercise-grade-how = Collect the answer links in a form or a spreadsheet, then grade them all at once in your browser. Save this link for later, because only this browser keeps a copy of the exercise.
exercise-grade-link = Link for grading
exercise-grade-open = Open the grading page in a new tab
exercise-export = Export exercise

## Worksheets

worksheet-title = Worksheet
worksheet-include-answers = Include an answer key on a separate page
worksheet-name-and-date = Name and date
worksheet-answer-key = Answer key: { $lesson }
worksheet-instructions = Each picture shows a separate run. Check one answer per picture.
worksheet-legend = A leader has a scalloped edge, an arc is the time left on a timer, and a candidate's circles fill as its votes arrive. A line with a gap is a cut link, a wavy one is slow, and shaded areas are the sides of a partition or regions.
worksheet-figure-label =
    { $algorithm }, { $nodes ->
        [one] 1 node
       *[other] { $nodes } nodes
    }
worksheet-column-node = Node
worksheet-column-state = State
worksheet-column-timeout = Times out in
worksheet-state-crashed = crashed
worksheet-state-paused = { $role }, paused
worksheet-watch = Watch this run
worksheet-missing = This lesson has no worksheet.
worksheet-question-failed = Couldn't generate the question “{ $id }”.
homework-title = Who wins, and when?
homework-back = Back to the run
homework-intro = The nodes start at 0 ms in the state shown. A delay is the time that a message takes in one direction. Unless stated otherwise, it is the same in both directions, no message is lost, and processing and disk writes take no time.
homework-question = Which node becomes the first leader, and at what time? List the events that lead up to it.
homework-answer = { $node } becomes the leader{ $in_term } at { $time }.
homework-column-link = Link
homework-column-delay = One-way delay
homework-link = { $from } – { $to }
homework-link-one-way = { $from } to { $to } only
homework-link-within = Within { $region }
homework-all-links = All links
homework-other-links = All other links
homework-fact-disk = A disk write on { $node } takes { $time }.
# $action is a phrase such as "crashed N1".
homework-fact-action = At { $time }, an operator has { $action }.
homework-steps-omitted = { $count } steps are left out.
homework-reason = Reason: { $reason }.
homework-tally = Tally: { $count } of the { $needed } { $unit } needed.
homework-no-leader = This run elects no leader, or takes too many steps to work through by hand.
homework-random-winner = Students can't solve this by hand, because randomness decides which node wins. The answer key shows only one possible run.
homework-random-time = Students can't work out the exact time by hand, because it depends on randomness. The answer key shows only one possible run.
homework-random-settings = These settings are random: { $settings }. Go back to the run and give them fixed values under “Set up the cluster” or “Advanced settings”.
homework-tie = At { $time }, two events reach { $node } at once, and the answer may depend on their order. Change a timeout or a delay to avoid the tie.
log-question-title = Who can be elected?
log-question-needs-logs = This question needs a Raft cluster that starts with logs and has no disabled rules. Go back to the run and enter the logs under “Set up the cluster”.
log-question-intro = A Raft cluster of { $total } voting nodes has no leader. Each box is a log entry, and shows the term in which that entry was created.
log-question-task = Consider each node in turn as the only candidate in a new term. No message is lost. Which nodes vote for it, and can it be elected?
log-question-logs = Logs
log-question-crashed = crashed
log-question-not-a-voter = not a voter
log-question-column-candidate = Candidate
log-question-column-voters = Nodes that vote for it, and why
log-question-column-verdict = Can it win?
log-question-answer =
    { $count ->
        [one] Only { $nodes } can be elected.
       *[other] { $nodes } can be elected.
    }
log-question-no-winner = No node can be elected.
log-question-quorum = A candidate needs a majority ({ $quorum } of { $total }), and votes for itself.
log-question-rule = A voter refuses if its own log is more up to date than the candidate's: its last entry has a later term, or the same term and a higher index (Raft paper, section 5.4.1).
log-question-can-win = { $node } can win, with { $count } of { $total } votes
log-question-cannot-win = { $node } can't win, with { $count } of { $total } votes
log-question-yes-empty = { $voter } votes yes: its log is empty.
log-question-yes-term = { $voter } votes yes: its last term is earlier ({ $own } < { $other }).
log-question-yes-length = { $voter } votes yes: same last term, shorter log ({ $own } < { $other }).
log-question-yes-same = { $voter } votes yes: the logs are equally up to date.
log-question-no-empty = { $voter } refuses: the candidate's log is empty.
log-question-no-term = { $voter } refuses: its last term is later ({ $own } > { $other }).
log-question-no-length = { $voter } refuses: same last term, longer log ({ $own } > { $other }).

## The page for teachers

teachers-title = For teachers
teachers-intro = Teach leader election with a live cluster, then assign and grade exercises. You and your students need only a browser, with no accounts and no uploads.
teachers-lecture = Give a ready-made lecture
teachers-lecture-about = { $minutes } minutes and { $scenes } scenes, from the first election to fencing tokens. It comes with a timed plan, speaker notes, questions for the class and a handout.
teachers-lecture-plan = Plan and speaker notes
teachers-offline-hint = No network in the classroom? Save a single file that contains the simulator, the lecture and all the Learn pages.
teachers-scenes = Build your own scenes
teachers-scenes-about = A scene is a slide that holds a paused simulation. Set up a moment on the Play page, then choose “Add this moment to My scenes” from the menu. You can present, print or share your scenes.
teachers-exercises = Assign exercises
teachers-exercises-about = Students inject faults to reach a goal and get instant feedback. Send them the link to an exercise, and collect their answer links with any form tool. To create your own exercise, act out the solution on the Play page and choose “Share”.
teachers-exercises-choose = Choose an exercise
teachers-exercises-create = Create one from a run
teachers-homework = Set a homework problem
teachers-homework-about = Students work out by hand which node wins an election, and when. On the Play page, enter the timeouts and link delays under “Set up the cluster”. Then choose “Print as homework” from the menu. The handout comes with an answer key.
teachers-steps = Work through an election
teachers-steps-about = Choose which node times out and which message arrives next, while a diagram records each step. Stage a Raft split vote, a Paxos duel or a ring with your own IDs.
teachers-log-question = Write an exam question
teachers-log-question-about = Enter each Raft node's log, and ask which nodes can become the leader. Show the votes in class, or choose “Print a handout” for a sheet with an answer key.
teachers-worksheets = Print worksheets and teacher notes
teachers-worksheets-about = Every lesson has a black-and-white worksheet with an optional answer key. Its teacher notes list the learning objectives and common misconceptions.
teachers-worksheets-all = All { $count } lessons
teachers-worksheet-for = Worksheet: { $lesson }
teachers-notes-for = Teacher notes: { $lesson }
teachers-grade = Grade the answers
teachers-grade-about = Open your form's export to see each student's result, with the reason and a link to replay the answer.
teachers-grade-open = Grade a class

## The built-in lecture

lecture-present = Present the lecture
lecture-copy = Copy to My scenes
lecture-copied = Added { $count } scenes to the end of your list.
lecture-edit-copy = Edit them in My scenes
lecture-print = Print these notes
lecture-plan = Plan ({ $minutes } minutes)
lecture-column-minutes = Minutes
lecture-column-topic = Topic
lecture-column-scenes = Scenes
lecture-part = { $title } (minutes { $from } to { $to })
lecture-scene = Scene { $number }: { $title }
lecture-on-screen = On screen
lecture-notes = Speaker notes
lecture-answer = Expected answer
lecture-follow-up = Follow-up exercises
lecture-worksheets = Worksheets for review
presenter-title = Presenter window
presenter-blocked = The browser blocked the presenter window. Allow pop-ups for this page and try again.
presenter-closed = Reloading closed the presenter window. Choose “Presenter window” to reopen it.
presenter-disconnected = The presentation was closed or is reloading. If it doesn't return, you can close this window.
presenter-fields = Notes for the presenter window
presenter-minutes = Planned minutes (shared with the next scenes that have none)
presenter-no-notes = This scene has no notes. You can add them in My scenes.
presenter-untitled = Untitled scene
presenter-next = Next scene
presenter-last = This is the last scene.
presenter-elapsed = { $time } elapsed
presenter-planned = Planned: minutes { $from }–{ $until } of { $total }
presenter-behind = { $minutes } min behind
presenter-restart-clock = Restart the clock

## Exercise goals. Each is a clause that is capitalized and given a period, or used inside a sentence.

goal-elected = a leader is elected after the last fault
goal-leader = the cluster has a leader
goal-leaderless = the cluster has no leader
goal-two-leaders = two nodes act as leader at once
goal-followed = a majority follows one leader
goal-split-vote = an election ends in a split vote
goal-violation = a safety property is violated
goal-write-rejected = the store has rejected a write
goal-writing =
    { $writes ->
        [0] the leader has a write in progress
        [one] the leader has a write in progress after completing 1 write
       *[other] the leader has a write in progress after completing { $writes } writes
    }
goal-stable = nothing changes for { $duration }
goal-never-elected = no leader is elected after the last fault
goal-never-leader = the cluster never has a leader
goal-never-leaderless = the cluster is never without a leader
goal-never-two-leaders = no two nodes ever act as leader at once
goal-never-followed = a majority never follows the same leader
goal-never-split-vote = no election ends in a split vote
goal-never-violation = no safety property is violated
goal-never = the condition “{ $goal }” is never met
goal-for-duration = { $goal } for at least { $duration }
goal-at-end = { $goal } at the end of the run
goal-lost-writes =
    { $count ->
        [one] an acknowledged write is lost
       *[other] { $count } acknowledged writes are lost
    }
goal-stale-read = a client reads a stale value
goal-recovers =
    { $faults ->
        [one] a majority follows a leader again after a fault
       *[other] a majority follows a leader again after each of { $faults } faults
    }
goal-failovers =
    { $count ->
        [one] a leader fails and another node takes over
        [2] a leader fails and another node takes over, twice
       *[other] a leader fails and another node takes over, { $count } times
    }
goal-leader-changes =
    { $count ->
        [one] a different node becomes leader
       *[other] leadership moves to a different node { $count } times
    }
goal-unavailable = the cluster has no leader that can reach a quorum
goal-crashed-nodes =
    { $count ->
        [one] a node crashes
       *[other] { $count } different nodes crash
    }
goal-one-leader = the run ends with a single leader, and a majority follows it
goal-at-most-faults =
    { $count ->
        [0] the run uses no faults
        [one] the run uses only one fault
       *[other] the run uses at most { $count } faults
    }
goal-no-faults-after = no setting is changed and no fault is injected after { $time }
goal-store-corrupted = a stale leader's write corrupts the store
goal-run-claimed = a scheduler has claimed a run
goal-invoice-sent = a scheduler has sent an invoice
goal-leaderless-under = the total time without a leader is less than { $limit }
goal-failover = failover takes less than { $limit }
goal-deposed = a healthy leader is forced to step down
goal-never-deposed = no healthy leader is forced to step down
goal-either = { $first }, or { $second }

## Why an answer is rejected

grade-no-answer = No answer was submitted.
grade-not-a-link = The answer isn't a link to a run.
grade-unchanged = The answer is the original exercise, with no actions added.
grade-too-large = This run is too long or has too many events to grade.
grade-different-initial-state = The initial state of the nodes or links doesn't match the exercise.
grade-different-script = The scripted events don't match the exercise.
grade-different-algorithm = The answer uses { $actual }, but the exercise uses { $expected }.
grade-different-size =
    The answer has { $actual ->
        [one] 1 node
       *[other] { $actual } nodes
    }, but the exercise has { $expected }.
grade-setting-not-allowed = The answer changes the setting “{ $setting }”, which isn't allowed.
grade-setting-over-limit =
    The answer changes the setting “{ $setting }” { $count ->
        [one] once
       *[other] { $count } times
    }, but the limit is { $limit }.
# $action is one of the exercise-action phrases, such as "crash nodes".
grade-action-not-allowed = The answer uses the action “{ $action }”, which isn't allowed.
grade-action-over-limit =
    The answer uses the action “{ $action }” { $count ->
        [one] once
       *[other] { $count } times
    }, but the limit is { $limit }.
grade-goal-not-met = The run doesn't meet the goal “{ $goal }”.
grade-trivial-seed = With seed { $seed }, the goal is met without any action, so the answer doesn't count.

## Scenes

scenes-title = My scenes
scenes-intro = A scene is a saved moment from a run, with your own caption. Arrange your scenes in order, then present or print them.
scenes-first = Create your first scene
scenes-first-run = Start a run and inject the faults you want to show.
scenes-first-pause = Pause at the moment you want to capture.
scenes-first-add = Open the menu and choose “Add this moment to My scenes”.
scenes-go-to-play = Go to Play
scenes-add-more-hint = To add another scene, open the menu on the Play page or in a lesson, and choose “Add this moment to My scenes”.
scenes-lesson-title = Lesson title
scenes-caption = Caption (a short first line becomes the slide title)
scenes-question = Question for the class
scenes-unlock-controls = Let students use the controls
scenes-present = Present
scenes-present-hint = Page Down or a presentation remote plays into the next scene. Press it again to skip ahead, or press Space to replay. “Presenter window” shows your notes on a second screen.
scenes-handout = Printable handout
scenes-open-in-play = Open in Play
scenes-number = Scene { $number }
scenes-position = Scene { $number } of { $total }
scenes-finish = Finish
scenes-move-up = Move scene { $number } up
scenes-move-down = Move scene { $number } down
scenes-remove = Remove
scenes-removed = Scene removed.
scenes-undo = Undo
scenes-import = Import scenes
scenes-import-link = Link to a run or to shared scenes
scenes-import-add = Add
scenes-import-file = Open a file
scenes-import-hint = You can also drop a file on this page or paste a link.
scenes-imported =
    { $count ->
        [one] Added 1 scene.
       *[other] Added { $count } scenes.
    }
scenes-share = Share
scenes-share-link = Link to these scenes
scenes-link-too-long = A link to these scenes would be { $length } characters long. Links over { $limit } characters can get truncated, so share a file instead.
scenes-export = Export
scenes-offline-hint = The offline page is a single file that contains the simulator, these scenes and all the Learn pages. It works without an internet connection.
scenes-bundled = Scenes in this file
scenes-privacy = Your scenes are stored in this browser and never uploaded.
scenes-unreadable-label = Couldn't read your saved scenes:{" "}
scenes-export-raw = Export raw data
scenes-delete = Delete saved scenes
scenes-start-empty = Continue with an empty list
scenes-untitled = Scenes
scenes-back-to-scene = Back to the scene
scenes-all = All scenes
scenes-keep = Add to My scenes
scenes-no-room = These scenes weren't added, because My scenes holds at most { $limit }. Remove some scenes first.
scenes-empty = There are no scenes yet.
scenes-wrong-type = Experiments and exercises can't be added as scenes. Use a run instead.

## Prediction questions

predict-ask-winner = Which node becomes the next leader?
predict-ask-first = Which node times out first?
predict-ask-write = What does the client learn about the write "{ $value }"?
predict-ask-read = A client reads from { $who }. What does the read return?
predict-ask-votes = How many votes does { $who } get in this election, including its own?
predict-ask-next = Which of these messages arrives first?
predict-ask-leaders = How many nodes will consider themselves leader { $span } from now?
predict-ask-store = The next write to reach the store is from { $who } and has no fencing token. What does the store do?
predict-ask-store-token = The next write to reach the store is from { $who }, with token { $token }. What does the store do?
predict-ask-how_long = How long does it take to elect a new leader?

## Prediction choices. An id ending in "small" is the detail line under a choice.

predict-choice-winner-none = None
predict-choice-winner-none-small = No new leader is elected within { $span }.
predict-choice-first-none = None
predict-choice-first-none-small = No node starts an election, even after { $span } of simulated time.
predict-choice-write-written = It's committed
predict-choice-write-refused = It's rejected
predict-choice-write-unknown = The outcome is unknown
predict-choice-write-unknown-small = The client times out or gets no definite answer.
predict-choice-read-earlier = An earlier write.
predict-choice-read-latest = The latest write.
predict-choice-read-refused = The read fails
predict-choice-read-refused-small = It's rejected or times out.
predict-choice-votes-few = { $count }
predict-choice-votes-few-small = The candidate needs { $needed } to win.
predict-choice-votes-enough = { $count } or more
predict-choice-votes-enough-small = That's enough to win.
predict-choice-store-accepted = Accepts it safely
predict-choice-store-refused = Rejects it
predict-choice-store-damage = Accepts it and corrupts data
predict-choice-how_long-between = { $low } to under { $high }
predict-choice-how_long-under = Less than { $high }
predict-choice-node-down = It's down.
predict-choice-node-paused = It's paused.
predict-choice-node-timer = It times out in { $span }.
predict-choice-node-log =
    Its log has { $count ->
        [one] 1 entry
       *[other] { $count } entries
    }.
predict-choice-node-leads = It considers itself the leader.
predict-choice-message-route = { $message } from { $from } to { $to }
predict-choice-message-delay = Remaining network delay: { $span }.

## Facts that are listed with a prediction question

predict-facts = What you know
# $name is a setting or part of a node's state.
predict-fact-value = { $name }: { $value }.
predict-fact-rule-disabled = A rule is disabled. { $effect }
predict-fact-first-timeout = The first node times out in { $span }.
predict-fact-node-timeout = { $who } times out in { $span }.
# $detail is one or more sentences about the node's state.
predict-fact-node-state = { $who } is also running. { $detail }
predict-fact-lease-expiry = The leader's lease can expire in { $span } at the earliest.
predict-fact-session-expiry = The leader's session expires in { $span }.
predict-fact-fencing-on = The store checks fencing tokens.
predict-fact-fencing-off = The store doesn't check fencing tokens.
predict-fact-token = The highest token that the store has seen is { $token }.
predict-fact-no-token = The store hasn't seen a fencing token.
predict-fact-writes = Writes to the store so far: { $accepted } accepted, { $rejected } rejected. Corrupting writes: { $corrupted }.
predict-fact-upcoming-restart = In { $span }, { $who } restarts.
predict-fact-upcoming-rejoin = In { $span }, { $who } is reconnected.
predict-fact-upcoming-crash = In { $span }, { $who } crashes.
# $action is a phrase such as "healed the network".
predict-fact-upcoming = In { $span }, the scenario will have { $action }.

## Prediction explanations, shown after answering

predict-why-no_leader = No node became leader in the next { $span }.
predict-why-first = { $who } was the first to start an election, at { $at } ms.
predict-why-no_election = No node started an election in the next { $span }.
predict-why-down = { $who } was down the whole time.
predict-why-refused = { $who } started an election, but { $by } rejected its request ({ $reason }).
predict-why-not_candidate = { $who } hadn't started an election by then.
predict-why-lost = { $who } started an election at { $at } ms but didn't win.
predict-why-written = At { $at } ms, { $who } told the client that the write was committed.
predict-why-read = At { $at } ms, { $who } returned { $value }.
predict-why-client_refused = At { $at } ms, { $who } rejected the request ({ $reason }).
predict-why-unknown = At { $at } ms, { $who } reported that the outcome was unknown ({ $reason }).
predict-why-silence = No response arrived in the next { $span }.
predict-why-not-written = A client can count on a write only after an acknowledgment, and none arrived.
predict-why-not-refused = A rejection guarantees that the write will never take effect, and no node gave that guarantee.
predict-why-not-unknown = The outcome is unknown only if the client gets no definite answer, and it got one.
predict-why-votes =
    The candidate had { $count ->
        [one] 1 vote
       *[other] { $count } votes
    } when the election ended at { $at } ms.
predict-why-delivered = The { $message } from { $from } reached { $to } at { $at } ms.
predict-why-leaders =
    After { $span }, { $count ->
        [0] no node considered itself leader
        [one] only { $who } considered itself leader
       *[other] { $who } considered themselves leaders
    }.
predict-why-store-accepted = At { $at } ms, the store accepted { $who }'s write.
predict-why-store-refused = At { $at } ms, the store rejected { $who }'s write because it carried a fencing token lower than { $token }.
predict-why-store-damage = At { $at } ms, the store accepted { $who }'s stale write, which overwrote newer data.
predict-why-how_long = { $who } became leader { $span } later.

## Why a prediction question can't be asked. Each follows "Can't play this lesson:".

predict-error-unknown-kind = "{ $kind }" isn't a known question type
predict-error-one-choice = the question has only one possible answer
predict-error-election-running = an election is already in progress
predict-error-no-write = no client sends a write
predict-error-no-read = no client sends a read
predict-error-no-candidate = there is no candidate
predict-error-no-votes = no votes are being counted
predict-error-few-messages = fewer than two messages are in flight
predict-error-no-delivery = none of the messages is delivered
predict-error-no-store-write = no write reaches the store
predict-error-store-empty = the store has no recorded writes
predict-error-no-leader = no leader is elected
