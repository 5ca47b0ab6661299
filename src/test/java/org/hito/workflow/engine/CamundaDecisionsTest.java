package org.hito.workflow.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Stream;
import org.camunda.bpm.engine.RepositoryService;
import org.hito.testing.HitoTest;
import org.hito.testing.RegionArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Tests that the result of a decision table is cached per input until a new table is deployed. */
@HitoTest
class CamundaDecisionsTest {

    private static final String TABLE = """
            <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="sizes" name="Sizes" namespace="https://hito.org/dmn">
              <decision id="size-of-firm" name="Size of a firm" camunda:historyTimeToLive="P1D" xmlns:camunda="http://camunda.org/schema/1.0/dmn">
                <decisionTable id="table" hitPolicy="FIRST">
                  <input id="people"><inputExpression id="asked" typeRef="integer"><text>people</text></inputExpression></input>
                  <output id="size" name="size" typeRef="string" />
                  <rule id="small"><inputEntry id="few"><text>&lt; %d</text></inputEntry><outputEntry id="is-small"><text>"SMALL"</text></outputEntry></rule>
                  <rule id="large"><inputEntry id="many"><text /></inputEntry><outputEntry id="is-large"><text>"LARGE"</text></outputEntry></rule>
                </decisionTable>
              </decision>
            </definitions>
            """;

    @Autowired
    Decisions decisions;

    @Autowired
    RepositoryService repository;

    @Test
    void redeployedTableDoesNotReturnCachedResults() {
        deploy(10);
        assertThat(size(20)).isEqualTo("LARGE");
        assertThat(size(5)).isEqualTo("SMALL");
        assertThat(size(20)).isEqualTo("LARGE");

        deploy(50);

        assertThat(size(20)).isEqualTo("SMALL");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"founded < today() | false", "until > now () | false", "until > \"today\" | true", "know(1) | true"
            })
    void expressionsThatCallTodayOrNowAreNotCacheable(String words, boolean timeless) {
        assertThat(CamundaDecisions.isTimeless(words)).isEqualTo(timeless);
    }

    @Test
    void aReleasedCopyKeepsItsThresholdsAndItsCatchAllRowHidesNoNewSignal() {
        String shipped = "bpmn/operation/initiative-status.dmn";
        String deployment = repository
                .createDeployment()
                .addString(shipped, RegionArchive.text("279c79ee", shipped))
                .deploy()
                .getId();
        try {
            Decisions.Table table = decisions.latestWithDefaults("initiative-status", shipped, "signal");

            assertThat(Stream.of("ACTION_OVERDUE", "ACTION_NOT_STARTED", "VOTE_LAPSED")
                            .map(it -> table.evaluate(Map.of("signal", it, "extent", 1))
                                    .rows()
                                    .get(0)
                                    .text("level")))
                    .containsExactly("OFF_TRACK", "ON_TRACK", "AT_RISK");
        } finally {
            repository.deleteDeployment(deployment);
        }
    }

    private String size(int people) {
        return decisions
                .latest("size-of-firm")
                .evaluate(Map.of("people", people))
                .rows()
                .get(0)
                .text("size");
    }

    private void deploy(int limit) {
        repository
                .createDeployment()
                .addString("sizes.dmn", TABLE.formatted(limit))
                .deploy();
    }
}
