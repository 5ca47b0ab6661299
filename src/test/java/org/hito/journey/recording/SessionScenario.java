package org.hito.journey.recording;

import static org.awaitility.Awaitility.await;
import static org.hito.journey.recording.Chamber.id;
import static org.hito.journey.recording.Chamber.today;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Holds two sessions that decide milestones. One has signed minutes, and the other is under way. */
record SessionScenario(Chamber chamber, Council council) {

    /** The substitute attends online for the fourth seat, which is that of {@code council3}. */
    private static final List<String> ATTENDANCE =
            List.of("IN_PERSON", "IN_PERSON", "IN_PERSON", "SUBSTITUTE_REMOTE", "IN_PERSON", "IN_PERSON", "REMOTE");

    SessionScenario(Chamber chamber) {
        this(chamber, new Council(chamber));
    }

    void play() throws Exception {
        signedSession();
        sessionUnderWay();
        openCondition();
    }

    private void signedSession() throws Exception {
        String resubmitted = submitted("recusalInitiative", "Cardamomo de Jericó");
        chamber.name("voteBeforeRecusal", chamber.player().newestRound(resubmitted));
        chamber.vote(resubmitted, "{vote: 'RETURN', grounds: 'Falta el precio de exportación'}");
        chamber.submit(resubmitted);
        String unopposed = submitted("silenceInitiative", "Uchuva de Sonsón");
        String agenda = "{items: ['%s', '%s', '%s']}".formatted(item(resubmitted), item(unopposed), election());
        String session = council.begin(council.convene(agenda), ATTENDANCE);
        chamber.name("signedSession", id(chamber.get("secretary", session)));

        recusalAndCorrectedHand(session);
        approveBySilence(session);
        elect(session);

        chamber.issued().set("minutesWithRecusal", council.sign(council.close(session)));
    }

    /** {@code council4} is recused. {@code council5} objects to her recorded hand, and the secretary corrects it. */
    private void recusalAndCorrectedHand(String session) {
        String item = open(session, "Cardamomo", "voteWithRecusal");
        String recusals = "/api/rounds/" + chamber.named("voteWithRecusal") + "/recusals";
        chamber.post("council4", recusals, "{grounds: 'Mi hermana dirige una de las empresas'}", 200);
        showHands(item, "Faltan los compradores", "APPROVE", "APPROVE", "RETURN", "APPROVE", "APPROVE", "APPROVE");
        chamber.post("council5", item + "/objections", "{grounds: 'Levanté la mano por devolverlo'}", 200);
        showHands(item, "Faltan los costos", "APPROVE", "APPROVE", "RETURN", "APPROVE", "RETURN", "APPROVE");
        chamber.post("chair", item + "/count", "{}", 200);
    }

    private void approveBySilence(String session) {
        open(session, "Uchuva", "voteBySilence");
        String round = "/api/rounds/" + chamber.named("voteBySilence");
        chamber.post("chair", round + "/consent", "{}", 200);
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> chamber.get("chair", round).hasNonNull("outcome"));
    }

    private void elect(String session) {
        open(session, "Mercado", "decidedElection");
        String round = chamber.named("decidedElection");
        Stream.of("chair", "council1", "council2").forEach(it -> council.ballot(it, round, "{option: '1'}"));
        Stream.of("substitute", "council4", "council5", "council6")
                .forEach(it -> council.ballot(it, round, "{option: '2'}"));
    }

    /** All hands are recorded, one of them for a return, and nobody has counted them. */
    private void sessionUnderWay() {
        String initiative = submitted("showOfHandsInitiative", "Mora de Guarne");
        String session = council.begin(council.convene("{items: ['%s']}".formatted(item(initiative))));
        chamber.name("sessionUnderWay", id(chamber.get("secretary", session)));
        String item = open(session, "Mora", "showOfHands");
        showHands(
                item,
                "Falta la cadena de frío",
                "APPROVE",
                "APPROVE",
                "RETURN",
                "APPROVE",
                "APPROVE",
                "ABSTAIN",
                "APPROVE");
    }

    private void openCondition() {
        String initiative = submitted("openConditionInitiative", "Tilapia del Bajo Cauca");
        chamber.vote(
                initiative,
                "{vote: 'APPROVE_WITH_CONDITIONS', conditions: [{text: 'Vincular a la autoridad pesquera', due: '%s'}]}"
                        .formatted(today().plusDays(45)));
        JsonNode conditions = chamber.get("director", "/api/conditions?initiative=" + initiative);
        chamber.name("openCondition", id(conditions.at("/items/0")));
    }

    private String submitted(String id, String name) {
        String initiative = chamber.name(id, chamber.register(name, 0));
        chamber.submit(initiative);
        return initiative;
    }

    private String item(String initiative) {
        return id(chamber.get("chair", "/api/rounds/" + chamber.player().newestRound(initiative))
                .path("item"));
    }

    private String election() {
        String choice = """
                {data: {title: 'Mercado de la misión', text: 'Se pide elegir el destino.', about: 'OTHER', places: 1,
                        options: [{name: 'Chile'}, {name: 'Panamá'}], by: 'MOST_VOTES', tie: 'NOBODY', way: 'SESSION'}}
                """;
        return chamber.post("secretary", council.path() + "/choices", choice, 201)
                .path("item")
                .asString();
    }

    /** Opens the item that has this word in its title, names its vote, and returns the item's path. */
    private String open(String session, String word, String name) {
        int number = chamber.get("secretary", session)
                .path("agenda")
                .valueStream()
                .filter(it -> it.path("title").asString().contains(word))
                .findFirst()
                .orElseThrow()
                .path("number")
                .asInt();
        String item = session + "/items/" + number;
        JsonNode agenda = chamber.post("secretary", item + "/open", "{}", 200).path("agenda");
        chamber.name(name, Chamber.find(agenda, "/status", "OPEN").path("round").asString());
        return item;
    }

    /** @param votes one for each seat that may vote */
    private void showHands(String item, String grounds, String... votes) {
        List<String> hands = Stream.of(votes)
                .map(it -> it.equals("APPROVE")
                        ? "{vote: 'APPROVE'}"
                        : "{vote: '%s', grounds: '%s'}".formatted(it, grounds))
                .toList();
        String form = "{data: {hands: %s}}".formatted(hands);
        chamber.post("secretary", item + "/show-of-hands", form, 200);
    }
}
