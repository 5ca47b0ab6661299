package org.hito.organisation.register;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.hito.form.FieldError;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.problem.ApiWarning;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** The rules and warnings of the form {@code register-actor}, which registers or changes an organisation. */
@Component
class OrganisationForm {

    private final OrganisationTable table;
    private final MessageSource messages;

    OrganisationForm(OrganisationTable table, MessageSource messages) {
        this.table = table;
        this.messages = messages;
    }

    /** Locks the register first, so that a tax id cannot be given to two organisations. */
    Organisation validate(FormInput input, UUID id, Function<String, List<Organisation>> similarTo) {
        table.lock();
        Organisation valid = input.validate(RegisterActorForm.class, answers -> wrong(answers, id))
                .organisation(id);
        similarTo
                .apply(valid.name())
                .forEach(it -> PlausibilityWarnings.add(
                        new ApiWarning("SIMILAR_ORGANISATION", warning(it).text())));
        return valid;
    }

    /** Shows the same question with a link to each similar organisation, also while other answers are wrong. */
    CommandFormLayout warnOfSimilar(CommandFormLayout page, Function<String, List<Organisation>> similarTo) {
        return page.warning(
                "actor.similar.other",
                data -> similarTo.apply(data.path("name").asString("")).stream()
                        .map(this::warning)
                        .toList());
    }

    private CommandFormLayout.Warning warning(Organisation similar) {
        TaxId taxId = similar.taxId();
        return new CommandFormLayout.Warning(
                text("actor.similar.registered", similar.name(), taxId == null ? 0 : 1, taxId == null ? "" : taxId),
                new CommandFormLayout.Crumb("/actors/" + similar.id(), text("actor.similar.look")),
                "name");
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }

    private List<FieldError> wrong(Answers answers, UUID id) {
        List<FieldError> errors = new ArrayList<>();
        answers.text("taxId").ifPresent(taxId -> {
            TaxIdRule.wrong(taxId).ifPresent(errors::add);
            TaxId.read(taxId)
                    .flatMap(typed -> table.byTaxId(typed.taxId()))
                    .filter(other -> !other.id().equals(id))
                    .ifPresent(other -> errors.add(TaxIdRule.taken(other.name())));
        });
        return errors;
    }
}
