package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.hito.modelling.release.ModelRelease;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Browsers.class)
@AtDepth(Depth.CI)
class ReleaseChangesIT extends ReleaseTestBase {

    private static final String PHASE = "bpmn/creation/phase-strategy.bpmn";

    @Test
    void aChangedStepIsMarkedOnTheDiagramOnAPhone() {
        ModelRelease draft = draft(Map.of(PHASE, shipped(PHASE).replace("Definir la visión", "Acordar la visión")));

        try (Visitor admin = Visitor.withSession(port, Visitor.Screen.PHONE, as.session("admin"))) {
            admin.open(draft.path() + "/changes");
            admin.page.locator("[data-diagram]").scrollIntoViewIfNeeded();

            assertThat(admin.page.locator(".djs-shape.is-changed").getAttribute("data-element-id"))
                    .isEqualTo("UserTask_DefineVision");
            assertThat(admin.page.innerText(".change-list")).contains("Definir la visión", "Acordar la visión");
            admin.assertNoPageProblems();
        }
    }
}
