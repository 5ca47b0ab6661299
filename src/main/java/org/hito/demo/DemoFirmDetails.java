package org.hito.demo;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.demo.DatedActions.Action;
import org.hito.organisation.activity.SetActivityCodes;
import org.hito.organisation.contact.RecordContact;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.workflow.task.command.FormCommands;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Demo data: adds a contact person to the firms of the operating initiative, and economic activity codes to some. */
@Component
@Profile("demo")
class DemoFirmDetails implements DemoFeature {

    record Sample(String initiative, LocalDate day, List<Firm> firms) {}

    record Firm(String name, @Nullable ObjectNode codes, ObjectNode contact) {}

    private final DemoTexts texts;
    private final DemoInitiatives initiatives;
    private final ParticipantRegister register;
    private final FormCommands commands;

    DemoFirmDetails(DemoTexts texts, DemoInitiatives initiatives, ParticipantRegister register, FormCommands commands) {
        this.texts = texts;
        this.initiatives = initiatives;
        this.register = register;
        this.commands = commands;
    }

    @Override
    public List<Action> acts(LocalDate today) {
        Sample sample = texts.read("firm-details.json", today, Sample.class);
        return sample.firms().stream()
                .map(it -> new Action("professional", sample.day(), () -> complete(sample, it)))
                .toList();
    }

    private void complete(Sample sample, Firm firm) {
        UUID id = register.resolve(initiatives.named(sample.initiative()), firm.name())
                .orElseThrow();
        if (firm.codes() != null) {
            commands.submit(SetActivityCodes.class, id, firm.codes());
        }
        commands.submit(RecordContact.class, id, firm.contact());
    }
}
