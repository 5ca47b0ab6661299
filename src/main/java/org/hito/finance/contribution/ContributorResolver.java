package org.hito.finance.contribution;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.TaxId;
import org.hito.workflow.task.form.Answers;
import org.springframework.stereotype.Component;

/**
 * Finds the organisation that a user entered as {@code contributor} in a form, by tax id or by name, and registers it if the
 * name is new.
 */
@Component
class ContributorResolver {

    private final ParticipantRegister register;
    private final Organisations organisations;

    ContributorResolver(ParticipantRegister register, Organisations organisations) {
        this.register = register;
        this.organisations = organisations;
    }

    /** A tax id must belong to a registered organisation. */
    List<FieldError> check(Answers answers) {
        return answers
                .text("contributor")
                .map(String::strip)
                .filter(it -> TaxId.read(it).isPresent()
                        && organisations.withTaxId(it).isEmpty())
                .map(it -> FieldError.of("contributor", "option"))
                .stream()
                .toList();
    }

    /** Registers an organisation whose name is new. */
    UUID resolve(UUID initiative, String typed) {
        String name = organisations.withTaxId(typed.strip()).orElse(typed.strip());
        return Objects.requireNonNull(register.parts(initiative, List.of(name)).get(name))
                .organisation();
    }
}
