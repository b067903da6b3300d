//! Recognizes column headers in the languages that forms and learning platforms export.
//!
//! Each vocabulary is a comma-separated list of lowercase phrases.

/// What a column holds, according to its header.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Label {
    /// The header says just "Name". Next to a column of first or last names, this column holds the other half of the
    /// name.
    Name,
    FullName,
    FirstName,
    LastName,
    Email,
    StudentNumber,
    Username,
    Group,
    /// A number that the form assigns to each response.
    ResponseId,
    Answer,
    /// Free text from the student or the teacher.
    Comment,
    /// Data that neither identifies a student nor holds an answer, such as a time or a score.
    Metadata,
}

const NAME: &str = "name,names,name1,name2,nom,nombre,nome,naam,namn,navn,nimi,név,jméno,nume,nama,isim,имя,ім я,\
    όνομα,名前,お名前,名字,이름,الاسم,שם,tên";
const FULL_NAME: &str = "full name,fullname,student name,display name,user full name,vollständiger name,nom complet,\
    nombre completo,nome completo,volledige naam,fullständigt namn,ad soyad,adı soyadı,họ và tên,фио,піб,姓名,氏名,성명,\
    ονοματεπώνυμο";
/// Comma-separated words for "student" in several languages. They mark a column of names only when they are the whole
/// header.
const PERSON: &str = "student,students,participant,learner,pupil,candidate,respondent,author,who,who are you,schüler,\
    schülerin,schüler in,teilnehmer,teilnehmer in,studierende,wie heißt du,wie heißen sie,étudiant,étudiante,élève,\
    alumno,estudiante,aluno,studente";
const FIRST_NAME: &str = "first name,first names,firstname,given name,forename,vorname,prénom,prenom,voornaam,förnamn,\
    fornavn,etunimi,imię,primeiro nome,nome próprio,名";
const LAST_NAME: &str = "last name,lastname,surname,family name,nachname,familienname,nom de famille,cognome,apellido,\
    apellidos,apellido s,sobrenome,apelido,achternaam,efternamn,etternavn,efternavn,sukunimi,nazwisko,příjmení,\
    фамилия,прізвище,姓";
const EMAIL: &str = "email,e mail,mail,email address,e mail address,e mail adresse,adresse e mail,courriel,\
    adresse de courriel,correo,correo electrónico,dirección de correo electrónico,e mailadres,メールアドレス,电子邮件";
const STUDENT_NUMBER: &str = "student id,student number,student no,id number,sis id,sis user id,matriculation number,\
    roll number,matrikelnummer,matrikelnr,matrikel nr,id nummer,numéro étudiant,numéro d étudiant,matricule,matrícula,\
    matricola,studentnummer,学号,学籍番号,학번";
const USERNAME: &str = "username,user name,user,login,login id,netid,nickname,benutzername,nutzername,anmeldename,\
    nom d utilisateur,nombre de usuario,nome utente,gebruikersnaam";
const GROUP: &str = "group,team,gruppe,groupe,équipe,grupo,equipo,gruppo,groep";
const RESPONSE_ID: &str = "id,identifier,response id,nr,identifiant,identificador,kennung";
const ANSWER: &str = "link,links,answer,answers,url,address,solution,response,submission,run,paste,online text,\
    exercise,antwort,lösung,abgabe,adresse,aufgabe,texteingabe online,lien,réponse,exercice,texte en ligne,enlace,\
    respuesta,ejercicio,resposta,risposta,collegamento,antwoord,länk,linkki,odkaz,ссылка,ответ,链接,リンク,回答,링크";
const COMMENT: &str = "comment,comments,feedback,notes,remarks,why,explain,explanation,describe,kommentar,anmerkungen,\
    warum,begründung,commentaire,commentaires,pourquoi,comentario,comentarios,comentário,commento,opmerkingen";
const METADATA: &str = "timestamp,time,date,start time,completion time,submitted,last modified,status,state,grade,\
    score,points,attempt,section,class,course,zeitstempel,startzeit,datum,bewertung,punkte,kurs,klasse,horodateur,\
    horodatage,marca temporal,carimbo de data hora,informazioni cronologiche,tijdstempel,タイムスタンプ,时间戳记,타임스탬프,\
    отметка времени";
/// Words that show that a name or address belongs to someone or something other than the student.
const OTHER_OWNER: &str = "partner,tutor,teacher,instructor,professor,ta,grader,file,course,section,class,school,\
    exercise,assignment,quiz,algorithm,node,leader,tutors,tutorin,lehrer,dozent,datei,kurs,aufgabe,enseignant,fichier,\
    binôme,profesor,archivo,name the,name a,name one";
/// Openings that turn a label into a question, as in "What is your name?".
const QUESTION_PREFIXES: &str =
    "please,what is,what s,enter,your,the,student s,dein,deine,ihr,ihre,votre,ton,tu,su,seu";

const VOCABULARIES: [(Label, &str); 12] = [
    (Label::FullName, FULL_NAME),
    (Label::FirstName, FIRST_NAME),
    (Label::LastName, LAST_NAME),
    (Label::Email, EMAIL),
    (Label::StudentNumber, STUDENT_NUMBER),
    (Label::Username, USERNAME),
    (Label::Group, GROUP),
    (Label::Comment, COMMENT),
    (Label::Name, NAME),
    (Label::Answer, ANSWER),
    (Label::Metadata, METADATA),
    (Label::ResponseId, RESPONSE_ID),
];

/// Classifies a column whose header consists of nothing but a known phrase, such as `Your name:`.
pub(super) fn exact_label(header: &str) -> Option<Label> {
    let header = normalize(header);
    let phrase = QUESTION_PREFIXES.split(',').fold(header.as_str(), |rest, prefix| {
        rest.strip_prefix(prefix).and_then(|rest| rest.strip_prefix(' ')).unwrap_or(rest)
    });
    let is_in = |vocabulary: &str| vocabulary.split(',').any(|known| known == phrase);
    let label = VOCABULARIES.iter().find(|(_, vocabulary)| is_in(vocabulary)).map(|&(label, _)| label);
    label.or_else(|| is_in(PERSON).then_some(Label::FullName))
}

/// Classifies a column by a known phrase anywhere in its header, as in `Name (as on your student card)`.
pub(super) fn label(header: &str) -> Option<Label> {
    if let Some(label) = exact_label(header) {
        return Some(label);
    }
    let padded = format!(" {} ", normalize(header));
    let mentions = |vocabulary: &str| vocabulary.split(',').any(|phrase| contains_phrase(&padded, phrase));
    let has_first = mentions(FIRST_NAME) || mentions("first,given,vor,voor");
    let has_last = mentions(LAST_NAME) || mentions("last,family") && mentions(NAME);
    // In "Name, Vorname" and "Nombre y apellidos", the general word stands for the other half of the name.
    let has_other_half = mentions(NAME) && !mentions("first,given,last,family,de famille,primeiro,próprio");
    if has_first && has_last || has_other_half && (mentions(FIRST_NAME) || mentions(LAST_NAME)) {
        return Some(if mentions(OTHER_OWNER) { Label::Metadata } else { Label::FullName });
    }
    let mut known = VOCABULARIES.iter().filter(|(label, _)| *label != Label::ResponseId);
    let label = known.find(|(_, vocabulary)| mentions(vocabulary))?.0;
    let identifies = !matches!(label, Label::Answer | Label::Comment | Label::Metadata);
    Some(if identifies && mentions(OTHER_OWNER) { Label::Metadata } else { label })
}

/// Whether `text`, which starts and ends with a space, contains `phrase` as whole words. Chinese, Japanese and Korean
/// don't set words apart, so there any two or more characters can match.
fn contains_phrase(text: &str, phrase: &str) -> bool {
    let is_unspaced = phrase.starts_with(|first: char| first >= '\u{3040}') && phrase.chars().count() > 1;
    text.match_indices(phrase)
        .any(|(at, _)| is_unspaced || text[..at].ends_with(' ') && text[at + phrase.len()..].starts_with(' '))
}

/// Converts `text` to lowercase words separated by single spaces, for comparing headers.
pub(super) fn normalize(text: &str) -> String {
    let lowercase = text.to_lowercase();
    lowercase.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}
