package org.hito.creation.phase;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.hito.annulment.RecordSample;
import org.hito.creation.registration.RegisterInitiativeCommand;
import org.hito.finance.MoneyFixture;
import org.hito.form.SchemaClient;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.form.TaskForms;
import tools.jackson.databind.node.ObjectNode;

/**
 * Test data for the generic test of correcting and annulling records: an initiative that is registered with the wrong
 * name.
 */
class InitiativeSample implements RecordSample {

    @Override
    public String type() {
        return "initiative";
    }

    @Override
    public Mistake prepare(MoneyFixture fixture) {
        FormCommands commands = fixture.bean(FormCommands.class);
        CreationFixture creation = fixture.bean(CreationFixture.class);
        Supplier<String> enter = () -> creation.as(fixture.stage.director(), () -> {
            TaskForms.PreparedForm form =
                    creation.inTransaction(() -> commands.form(RegisterInitiativeCommand.class, null));
            ObjectNode data =
                    new SchemaClient("").answer(form.schema(), form.initial()).put("name", "Cacao de ensayo");
            return commands.submit(RegisterInitiativeCommand.class, (UUID) null, data)
                    .id()
                    .toString();
        });
        return new Mistake(
                enter, Map.of("name", "Cacao fino"), id -> "/initiatives/" + id, "Cacao de ensayo", "Cacao fino");
    }

    @Override
    public List<String> unchanged(MoneyFixture fixture) {
        return List.of("/api/initiatives");
    }
}
