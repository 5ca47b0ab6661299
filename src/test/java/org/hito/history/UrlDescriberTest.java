package org.hito.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Checks that auditors see a description of a request instead of its raw URL. */
@HitoTest
class UrlDescriberTest {

    private static final int MANY = 300;

    @Autowired
    UrlDescriber urlDescriber;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    @BeforeEach
    void inSpanish() {
        LocaleContextHolder.setLocale(Locale.forLanguageTag("es"));
    }

    @AfterEach
    void asBefore() {
        LocaleContextHolder.resetLocaleContext();
    }

    @Test
    void describesAUrlByRecordNameSubpageAndAsOfDate() {
        UUID id = UUID.randomUUID();
        Map<UUID, String> names = Map.of(id, "Construcción");

        assertThat(urlDescriber.describe("/api/service-deliveries", names)).isEqualTo("«Servicios prestados»");
        assertThat(urlDescriber.describe("/initiatives/" + id + "/history/12?at=2026-03-01", names))
                .isEqualTo("«Construcción», historial, como estaba el 1 mar 2026");
        assertThat(urlDescriber.describe("/api/audit/events.ocel.json?initiative=" + id, names))
                .isEqualTo("«Construcción», registro de eventos");
        assertThat(urlDescriber.describe("/api/audit/events.ocel.json", names))
                .isEqualTo("«Auditoría», registro de eventos");
        assertThat(urlDescriber.describe("/rounds/7a03435e-0000-4000-8000-000000000000", names))
                .isEqualTo("«Votaciones» 7a03435e…");
    }

    @Test
    void describesAnAuditStreamLikeItsPage() {
        UUID id = UUID.randomUUID();
        Map<UUID, String> names = Map.of(id, "Construcción");

        assertThat(Stream.of(AuditStream.initiative(id), AuditStream.body(id), AuditStream.SYSTEM, AuditStream.MODELS))
                .map(it -> urlDescriber.describe(it.name(), names))
                .containsExactly("«Construcción»", "«Construcción»", "«Auditoría», accesos y consultas", "«Diagramas»");
    }

    /** A charge is described by a short name that shows whose it is, instead of by its id. */
    @Test
    void aRecordWithoutAHistoryIsDescribedByItsKindAndOwner() {
        UUID id = UUID.randomUUID();

        assertThat(urlDescriber.describe("/charges/" + id + "/payments", Map.of(id, "Asesoría · Panadería La Espiga")))
                .isEqualTo("«Cartera: Asesoría · Panadería La Espiga»");
        assertThat(urlDescriber.describe("/api/conditions?initiative=" + id, Map.of(id, "Construcción")))
                .isEqualTo("«Construcción»");
    }

    /** The listed exceptions are named by their own history, or have no name. */
    @Test
    void everyResourceAddressedByIdHasATitle() {
        assertThat(mappings.getHandlerMethods().entrySet())
                .filteredOn(it -> it.getValue().getBeanType().getName().startsWith("org.hito."))
                .flatExtracting(it -> it.getKey().getPatternValues())
                .map(it -> it.replaceFirst("^/api", ""))
                .filteredOn(it -> it.matches("/[^/]+/\\{id}.*"))
                .extracting(it -> it.split("/")[1])
                .hasSizeGreaterThan(MANY)
                .filteredOn(it -> !urlDescriber.hasTitle(it))
                .containsOnly(
                        "attendance-imports",
                        "bodies",
                        "decisions",
                        "incidents",
                        "initiatives",
                        "invitations",
                        "notices",
                        "people",
                        "projects",
                        "rounds",
                        "service-accounts",
                        "tasks",
                        "tokens",
                        "workbook-imports");
    }

    @Test
    void everyUrlHasADescription() {
        assertThat(mappings.getHandlerMethods().entrySet())
                .filteredOn(it -> it.getValue().getBeanType().getName().startsWith("org.hito."))
                .flatExtracting(it -> it.getKey().getPatternValues())
                .hasSizeGreaterThan(MANY)
                .allSatisfy(it ->
                        assertThat(urlDescriber.describe(it, Map.of())).as(it).isNotBlank())
                .filteredOn(it -> urlDescriber.describe(it, Map.of()).contains("/"))
                .containsOnly("/error");
    }
}
