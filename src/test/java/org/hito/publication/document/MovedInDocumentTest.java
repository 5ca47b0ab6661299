package org.hito.publication.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.UUID;
import org.hito.onboarding.SixYearCluster;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.PdfUa;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

/** Checks the document of a cluster that was moved in with its past, and has no dossier. */
@DemoTest
@AtDepth(Depth.CI)
class MovedInDocumentTest {

    @Autowired
    As as;

    @Autowired
    MockMvc mvc;

    @Test
    void itHasTheChaptersForWhichThereAreRecordsAndClaimsNoApprovalOfTheCouncil() throws IOException {
        UUID director = as.view("director").id();
        JsonNode imported =
                new SixYearCluster(TestClock.today(), "Tatamá", "Bello").importAndCompare(new Api(mvc, as), director);
        DocumentReader reader = new DocumentReader(
                mvc, as, director, UUID.fromString(imported.path("initiative").asString()));

        assertThat(reader.formats(""))
                .hasSize(3)
                .allSatisfy(it -> assertThat(it)
                        .containsSubsequence(
                                "La oportunidad",
                                "Quiénes participan",
                                "Plan de acción de " + TestClock.today().getYear(),
                                "Cronograma")
                        .doesNotContain("La estrategia", "aprobado por el consejo"));
        PdfUa.assertConforms(reader.file(200, "pdf"));
    }
}
