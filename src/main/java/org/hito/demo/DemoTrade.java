package org.hito.demo;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hito.demo.DatedActions.Action;
import org.hito.firms.deal.RecordDirectDeal;
import org.hito.firms.directory.AddListing;
import org.hito.firms.referral.ReferNeed;
import org.hito.firms.referral.UpdateReferral;
import org.hito.initiative.Initiative;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Demo data: a firm's need is referred to a bank, firms join the directory of offers, and one of them makes a sale through
 * it.
 */
@Component
@Profile("demo")
class DemoTrade implements DemoFeature {

    record Sample(
            String initiative,
            String need,
            ObjectNode referral,
            ObjectNode outcome,
            List<ObjectNode> listings,
            ObjectNode deal) {}

    private final DemoTexts texts;
    private final DemoInitiatives initiatives;
    private final DemoNeeds needs;
    private final ParticipantRegister register;
    private final FormCommands commands;

    DemoTrade(
            DemoTexts texts,
            DemoInitiatives initiatives,
            DemoNeeds needs,
            ParticipantRegister register,
            FormCommands commands) {
        this.texts = texts;
        this.initiatives = initiatives;
        this.needs = needs;
        this.register = register;
        this.commands = commands;
    }

    @Override
    public List<Action> acts(LocalDate today) {
        Sample sample = texts.read("trade.json", today, Sample.class);
        List<Action> acts = new ArrayList<>();
        sample.listings()
                .forEach(it -> acts.add(act(it, "agreedOn", () -> submit(AddListing.class, sample, it, "firm"))));
        acts.add(act(sample.outcome(), "decidedOn", () -> refer(sample)));
        acts.add(act(sample.deal(), "day", () -> submit(RecordDirectDeal.class, sample, sample.deal(), "seller")));
        return acts;
    }

    private static Action act(ObjectNode data, String dateField, Runnable command) {
        return new Action("professional", LocalDate.parse(data.path(dateField).asString()), command);
    }

    private void refer(Sample sample) {
        UUID need = needs.need(initiatives.named(sample.initiative()), sample.need());
        UUID referral =
                commands.submit(ReferNeed.class, need, sample.referral()).id();
        commands.submit(UpdateReferral.class, referral, sample.outcome().setAll(sample.referral()));
    }

    /** Replaces the firm's name with its id. */
    private <R> void submit(
            Class<? extends FormCommand<Initiative, R>> command, Sample sample, ObjectNode data, String firmField) {
        UUID initiative = initiatives.named(sample.initiative());
        UUID firm =
                register.resolve(initiative, data.path(firmField).asString()).orElseThrow();
        commands.submit(command, initiative, data.deepCopy().put(firmField, firm.toString()));
    }
}
