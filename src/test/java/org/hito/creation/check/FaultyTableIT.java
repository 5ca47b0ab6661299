package org.hito.creation.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.Api;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.junit.jupiter.api.Test;

@AtDepth(Depth.CI)
class FaultyTableIT extends ReleaseTestBase {

    @Test
    void aTableThatFailsLeavesThePageOfItsPhaseUsable() {
        String table = "bpmn/creation/phase-readiness.dmn";
        activateUnchecked(Map.of(table, shipped(table).replace("\"COLLECT\"", "\"UNIQUE\"")));
        CreationFixture.Stage stage = creation.registered();

        assertThat(new Api(mvc, as)
                        .page(stage.director(), "/initiatives/" + stage.initiative() + "/phases/STRUCTURING"))
                .contains("0 de 6 pasos", "no pueden evaluarse")
                .doesNotContain("Solo puede justificarse");
    }
}
