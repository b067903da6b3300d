// Words that tell the search what to make of a word that no passage has.

/** @type {Record<string, string>} Words that are never a question's subject. Their other forms count too. */
export const EVERYDAY_WORDS = {
  en: `ability able above absolutely accident accomplish according achieve actual advantage advice advise afraid
    afternoon ago ahead alright although amazing amnesia amount annoying anybody anymore anyone anyway anywhere
    apparently appreciate approach approximately aren arise article aspect assignment awesome awful awkward badly
    basic became begun behave behavior behaviour believe benefit beside besides big bigger biggest bit blip blow
    book boot boss bother brief broke broken btw buddy bunch business busy buy care careful certain chance chaos
    chapter cheat cheers child choice circumstance clarify classmate clever clue collapse colleague collide comeback
    common company complicated con concept concern concrete confuse confusion consequence consider constantly
    context cool correctly couldn couldnt couple coworker crappy crazy curious customer danger dangerous day deal
    dear decent deep define definitely definition demonstrate describe description destroy detail determine didnt
    difficult disadvantage disagree disappear discuss dodgy doubt downside drawback dude dumb dummy easy effect
    elaborate eli5 employer enough entire especially essential essentially etc evening everybody everyone exactly
    exam exclude excuse expect experience explanation explode fact fairly familiar famous fancy favorite feel fell
    fight figure flaky folks forgot friend fun funny fyi general generally glitch gonna gotta gotten grab grasp
    great guess guy hadn handle hard harm harmful hasn hasnt haven havent heck hell hello help helpful hers hey
    hiccup hijack him his hmm honest honestly hope horrible however hows huge hurt idea ideal illustrate imagine
    impact implication importance important info information insight instructor intend interest interesting
    intuition intuitive isnt issue ive job junior kick kid kind kinda kindly knew laggy layman lazy lecturer let
    lets literally little lol lot love luck mad magic manager matter maybe meaning meant mechanism mention mess
    messy method middle mind mine moment morning mostly motivation myself nasty newbie nice night nobody noob
    normally nutshell obvious obviously occur odd okay opinion ought ours overall overview overwhelm particular
    people perhaps person plain pls plz possibly practical precisely pretty principle pro probably prof professor
    project proper properly purpose question quick quickly quit quite rather rationale reason recap recommend regard
    regarding relate relationship relevant remind role rough roughly ruin rule scary seem senior sense seriously she
    shouldn shouldnt show sick significance silly situation sleep sluggish smart sneak somebody somehow someone
    something sometimes somewhere sorry sort spam speak specific specifically steal sticky story strange strategy
    struggle student study stuff stupid sudden suddenly suggest suggestion summarize summary super suppose supposed
    surprise survive talk teach teacher team technique terrible textbook thank thanks thats theirs theory therefore
    theres theyre think tho thought thx tiny tip tldr today tomorrow tonight topic totally tough trick tricky
    trouble truly trust tutor typical typically ugh unclear unexpected unfortunately unhappy unlucky unreliable
    unsure upon upside useful useless usual usually vanish various walk wanna wasn wasnt wasteful weakness week
    weekend weird weren whatever whenever whereas wheres whoever whom whos whose whys wish wonder wont word worry
    worth wouldn wouldnt wow wreck wtf yeah year yes yesterday youre yours yourself`,
  de: `abend ablauf abschmieren ahnung allgemein anfänger angeblich angenommen ansatz anschaulich anscheinend art
    aspekt ausführlich auswirkung außerdem bedeutung beenden begreifen begriff beispiel beispielsweise bekommen
    beschreiben beschreibung besonders bestimmt bisschen bitte bloß blöd brauchst bräuchte chaos chef chefin dabei
    dadurch dafür dagegen daher danach danke daran darauf darin darum darüber davon dazu definieren definition dein
    denken deshalb deswegen detail dich dieselbe ding dir dozent dozentin dringend dumm dürfen eben echt egal eher
    eigenschaft einfach einigen einmal einsteiger endlich erfahren erklär erklären erklärt erklärung erläutern
    ernsthaft erzählen etwa etwas euch euer eventuell existieren fachlich falls firma folge frage fragen freund
    funktion funktionsweise ganz gar geblieben gefahr gefährlich gegangen gehen gemeint genauer generell gerade gern
    gerne geschehen geschieht gestern gewinner gibt's gibts glauben grob grund grundlage grundsätzlich größe gucken
    hallo halt handeln hast hatte heißen heißt helfen heute hey hier hilfe hilft hintergrund hoffen hängen hätte
    häufig idee ihm ihn ihnen ihre inwiefern irgendein irgendwann irgendwas irgendwie irgendwo jemand jetzt kannst
    kapieren kaputt kennen kind klappen klappt klar klauen kollege kollegin komisch kompliziert konkret konnte
    konsequenz konzept kriegen kurz kämpfen könnte könntest lahm laie laufen leicht leider letztlich leute lieber
    lohnen läuft mag mal manchmal mechanismus meinung meistens merkwürdig mies morgen musst möchte möglichkeit
    müsste nacht nachteil natürlich nehmen nennen niemand nochmal normalerweise nun nämlich nützlich offenbar okay
    passieren plaudern plötzlich praktisch praxis prinzip problem prof professor quasi reißen rolle ruhe sache sagen
    schauen scheinen schlafen schlecht schlimm schummeln schwer schwierig sehr seltsam situation sogar sollen sonst
    sozusagen spielen spinnen stecken sterben stimmt streit streiten ständig tatsächlich team thema theorie tipp
    toll trotzdem träge tun tut typisch typischerweise ungefähr unklar uns unser verhalten vermutlich verschwinden
    verstanden verstehen verwirrt vielleicht vorstellen vorteil wackelig wahrscheinlich waren wegfallen weil wem wen
    weswegen wichtig wieviel wieviele will willst wissen wobei woche wodurch woher wohin wohl wollen womit woran
    worauf worin wort worum wovon wäre würde zeig zeigen zerstören ziemlich zusammenhang zweck ärger überblick
    überlastet üblich übrigens`,
};

/** Names that are a letter away from a common word, or consist of two. They are never read as typos or compounds. */
export const OTHER_SYSTEMS = `akka ceph chord clickhouse corosync couchbase flink galera gluster helix ignite mesos minio
  nats nomad pacemaker pastry riak rook serf solr spark storm stolon swim tendermint trino vault vitess`;
