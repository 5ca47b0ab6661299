package org.hito.onboarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.council.body.Bodies;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.finance.MoneyFixture;
import org.hito.form.SchemaClient;
import org.hito.testing.Api;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;

/**
 * A test fixture for importing initiatives: a director whose imports are voted on by a council that the test controls.
 * Close it to restore the community's previous council.
 */
final class InitiativeImportFixture implements AutoCloseable {

    final MoneyFixture money;
    final Api api;
    final UUID director;
    final LocalDate today;
    final CreationFixture creation;
    final String mark = "Río" + UUID.randomUUID().toString().replaceAll("[^a-f]", "");

    private final UUID administrator;
    private final UUID councilBefore;

    InitiativeImportFixture(ApplicationContext context) {
        money = new MoneyFixture(context);
        api = money.api;
        director = money.stage.director();
        today = money.today;
        creation = context.getBean(CreationFixture.class);
        administrator = creation.person("admin", "ADMINISTRATOR");
        councilBefore = context.getBean(Bodies.class).communityCouncil().orElseThrow();
        api.setting(
                administrator,
                "PROMOTER_COUNCIL",
                String.valueOf(creation.initiative(money.stage).body()));
    }

    TestWorkbook operating() {
        return new TestWorkbook().operatingSince(today.getYear() - 5, "Cluster " + mark, "Neira");
    }

    /** An initiative without a past, whose arrival the council has confirmed. */
    Stage importedInitiative() {
        Stage stage = stage(TestWorkbook.confirm(api, 201, director, operating().upload(api, director, "")));
        creation.council(stage, Vote.APPROVE);
        return stage;
    }

    Stage stage(JsonNode imported) {
        Stage bare =
                new Stage(director, UUID.fromString(imported.path("initiative").asString()), money.stage.client());
        return new Stage(director, bare.initiative(), new SchemaClient(creation.upload(bare)));
    }

    JsonNode preview(Stage stage, TestWorkbook workbook) {
        return workbook.upload(api, director, "?initiative=" + stage.initiative());
    }

    /** Returns the id of the import. */
    String add(Stage stage, TestWorkbook workbook) {
        JsonNode preview = preview(stage, workbook);
        assertThat(preview.path("faults")).isEmpty();
        return TestWorkbook.confirm(api, 201, director, preview).path("import").asString();
    }

    JsonNode get(Stage stage, String path) {
        return api.get(director, "/api/initiatives/" + stage.initiative() + path);
    }

    List<Difference> differences() {
        return money.bean(RecordCheck.class).findAll();
    }

    @Override
    public void close() {
        api.setting(administrator, "PROMOTER_COUNCIL", councilBefore.toString());
    }
}
