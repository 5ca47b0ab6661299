package org.hito.firms.deal;

import static java.util.Objects.requireNonNull;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.LocksInitiative;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEventChange.About;
import org.hito.firms.event.FirmEventChanges;
import org.hito.firms.event.FirmEvents;
import org.hito.form.FieldError;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Corrects or removes a sale. A sale that the firm reported itself has no buyer and no description. */
@CommandRoute(
        name = "correct-deal",
        summary = "Correct or remove a sale",
        page = "/deals/{id}/correction",
        operation = "encounterChange_correctDeal",
        notice = "encounter.correct-deal.done")
@CommandForm(title = "encounter.correct-deal", branching = true)
@Irreversible(value = "confirm.remove-result", field = "action", option = "REMOVE")
@LocksInitiative("SELECT e.initiative FROM encounter_deal d JOIN encounter e ON e.id = d.encounter WHERE d.id = :id")
class CorrectDeal extends CorrectFirmEventResult<Deal, CorrectDealForm> {
    private static final Map<String, String> BY_FIRM = Map.of("buyer", "=true", "what", "=true");

    CorrectDeal(FirmEvents firmEvents, FirmEventChanges changes, DealParties dealParties, DealTable table) {
        super(About.DEAL, CorrectDealForm.class, firmEvents, changes, dealParties, table);
    }

    @Override
    @Nullable
    UUID firmEventOf(UUID id) {
        return table.firmEventOfDeal(id);
    }

    @Override
    Deal find(FirmEvent firmEvent, UUID id) {
        return table.of(firmEvent.id()).stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .orElseThrow(FirmEvents::notFound);
    }

    @Override
    FormPrefill toPrefill(Deal it) {
        return new FormPrefill(formData(it), Map.of(), it.byFirm() ? BY_FIRM : Map.of());
    }

    static ObjectNode formData(Deal it) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("seller", it.seller().id().toString())
                .put("buyer", it.buyer() == null ? null : it.buyer().name())
                .put("what", it.what())
                .put("amount", it.amount())
                .put("currency", it.currency())
                .put("day", it.day().toString());
    }

    @Override
    List<FieldError> crossFieldErrors(FirmEvent firmEvent, Answers answers) {
        return answers.notBefore("day", firmEvent.firstDay());
    }

    @Override
    List<FieldError> validate(FirmEvent firmEvent, Deal before, CorrectDealForm form) {
        return before.byFirm()
                ? List.of()
                : parties.rejectSameParty(
                        firmEvent.initiative(), requireNonNull(form.seller()), "buyer", requireNonNull(form.buyer()));
    }

    @Override
    Deal corrected(FirmEvent firmEvent, Deal before, CorrectDealForm form) {
        return new Deal(
                before.id(),
                firmEvent.initiative(),
                DealChannel.EVENT,
                firmEvent.id(),
                firmEvent.name(),
                parties.firm(requireNonNull(form.seller())),
                form.buyer() == null ? null : parties.party(firmEvent.initiative(), form.buyer()),
                form.what() == null ? null : form.what().strip(),
                requireNonNull(form.amount()),
                requireNonNull(form.currency()),
                requireNonNull(form.day()),
                before.byFirm(),
                before.at());
    }

    @Override
    void save(Deal now) {
        table.correct(now);
    }

    @Override
    void remove(UUID id) {
        table.removeDeal(id);
    }

    @Override
    String name(Deal it) {
        return it.seller().name();
    }

    @Override
    Map<String, @Nullable Object> terms(Deal it) {
        return DealAuditWriter.terms(it);
    }

    @Override
    Map<String, @Nullable String> answers(Deal it) {
        Map<String, @Nullable String> answers = new LinkedHashMap<>();
        answers.put("seller", it.seller().name());
        answers.put("buyer", it.buyer() == null ? null : it.buyer().name());
        answers.put("what", it.what());
        answers.put("amount", it.amount().stripTrailingZeros().toPlainString() + " " + it.currency());
        answers.put("day", it.day().toString());
        return answers;
    }
}
