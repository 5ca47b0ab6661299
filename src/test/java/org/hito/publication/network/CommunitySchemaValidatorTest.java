package org.hito.publication.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.hito.organisation.register.KindGroup;
import org.hito.project.register.ProjectKind;
import org.hito.publication.open.CommunityTotals;
import org.hito.publication.open.PublicCommunity;
import org.hito.publication.page.PublicIndicator;
import org.hito.publication.page.PublicIndicator.Value;
import org.hito.publication.page.PublicMetrics;
import org.hito.publication.page.PublicPage;
import org.hito.results.indicator.Direction;
import org.hito.results.indicator.IndicatorSubject;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Checks that a community's public data match the schema, and that violations are detected. */
class CommunitySchemaValidatorTest {

    private static final LocalDate DAY = LocalDate.of(2031, 5, 2);

    private final CommunitySchemaValidator schemaValidator = new CommunitySchemaValidator();

    @Test
    void validCommunityDataHasNoViolations() {
        assertThat(schemaValidator.violations(told(it -> {}))).isEmpty();
    }

    @Test
    void reportsEachViolationWithItsJsonPath() {
        assertThat(schemaValidator.violations(told(it -> it.put("schema", "urn:other:1"))))
                .containsExactly("$.schema const");
        assertThat(schemaValidator.violations(told(it -> it.remove("totals")))).containsExactly("$ required");
        assertThat(schemaValidator.violations(told(it -> ((ObjectNode) it.get("totals")).put("firms", -1))))
                .containsExactly("$.totals.firms minimum");
        assertThat(schemaValidator.violations(told(it -> ((ObjectNode) it.get("totals")).put("firms", "many"))))
                .containsExactly("$.totals.firms type");
        assertThat(schemaValidator.violations(
                        told(it -> ((ObjectNode) it.get("initiatives").get(0)).put("path", "//elsewhere"))))
                .containsExactly("$.initiatives[0].path pattern");
        assertThat(schemaValidator.violations(told(it -> {
                    ArrayNode money = (ArrayNode) it.get("totals").get("money");
                    ((ObjectNode) money.get(0)).put("amount", new BigDecimal("1e999999"));
                })))
                .containsExactly("$.totals.money[0].amount maximum");
    }

    private static ObjectNode told(Consumer<ObjectNode> change) {
        PublicMetrics.Money money = new PublicMetrics.Money("COP", new BigDecimal("1250000.50"));
        PublicMetrics figures = new PublicMetrics(
                Arrays.stream(KindGroup.values())
                        .map(it -> new PublicMetrics.Participants(it, 3))
                        .toList(),
                Arrays.stream(ProjectKind.values())
                        .map(it -> new PublicMetrics.Projects(it, 1))
                        .toList(),
                List.of(money),
                List.of(new PublicMetrics.ApprovedYear(2030, DAY)),
                List.of(new PublicIndicator(
                        UUID.randomUUID(),
                        IndicatorSubject.CLUSTER,
                        "Empleo",
                        "personas",
                        Direction.UP,
                        new Value(BigDecimal.ONE, DAY, "Censo"),
                        List.of(new Value(BigDecimal.TEN, DAY, "Censo")),
                        List.of(new Value(BigDecimal.TEN, DAY, null)),
                        true)));
        PublicPage page = new PublicPage(
                "Energía",
                "Energía",
                "Antioquia",
                "",
                "Qué",
                "Sigue",
                "Entre",
                "https://ejemplo.org/inscripcion",
                "a@ejemplo.org",
                DAY,
                figures,
                List.of("Uno"));
        PublicCommunity community = new PublicCommunity(
                PublicCommunity.SCHEMA,
                "Comunidad",
                DAY,
                new CommunityTotals(1, 3, 18, 9, List.of(money)),
                List.of(new PublicCommunity.PublicInitiative(
                        UUID.randomUUID(), "/public/initiatives/1", DAY, "0".repeat(64), page)),
                List.of());
        ObjectNode data = JsonMapper.shared().valueToTree(community);
        change.accept(data);
        return data;
    }
}
