package org.hito.journey.recording;

import java.nio.file.Path;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Continues the demonstration of a running Hito until work of every kind is open. The arguments are Hito's port and the
 * fixture's folder, to which it writes {@code issued.json} and {@code totals.json}.
 */
final class Scenario {

    private Scenario() {}

    public static void main(String[] arguments) throws Exception {
        Chamber chamber = new Chamber(Integer.parseInt(arguments[0]));
        Path folder = Path.of(arguments[1]);
        MoneyScenario money = new MoneyScenario(chamber);

        new CreationScenario(chamber).play();
        new OperationScenario(chamber).play();
        new ReworkScenario(chamber).play();
        new FundingScenario(chamber).play();
        new SessionScenario(chamber).play();
        new CouncilScenario(chamber).play();
        new PeopleScenario(chamber).play();
        new ModelScenario(chamber).play();
        new IntegrationScenario(chamber).play();
        money.play();
        new RequestScenario(chamber).play();
        chamber.post("auditor", "/api/audit/alarms/put-away", "{}", 204);

        write(folder.resolve("issued.json"), chamber.issued());
        write(folder.resolve("totals.json"), money.totals());
    }

    private static void write(Path file, JsonNode content) {
        JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValue(file, content);
    }
}
