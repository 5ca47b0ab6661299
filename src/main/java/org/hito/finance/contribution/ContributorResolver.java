package org.hito.finance.contribution;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.Ids;
import org.hito.platform.colombia.TaxId;
import org.hito.workflow.task.form.Answers;
import org.springframework.stereotype.Component;

/**
 * Finds the organisation that a user entered as {@code contributor} in a form, by id, tax id or name, and registers it if
 * the name is new.
 */
@Component
class ContributorResolver {

    private final ParticipantRegister register;
    private final Organisations organisations;

    ContributorResolver(ParticipantRegister register, Organisations organisations) {
        this.register = register;
        this.organisations = organisations;
    }

    /** An id or a tax id must belong to a registered organisation. */
    List<FieldError> check(Answers answers) {
        return answers
                .text("contributor")
                .map(String::strip)
                .filter(it -> Ids.find(it).isPresent() || TaxId.read(it).isPresent())
                .filter(it -> registeredName(it).isEmpty())
                .map(it -> FieldError.of("contributor", "option"))
                .stream()
                .toList();
    }

    /** Registers an organisation whose name is new. */
    UUID resolve(UUID initiative, String typed) {
        String name = registeredName(typed.strip()).orElse(typed.strip());
        return Objects.requireNonNull(register.parts(initiative, List.of(name)).get(name))
                .organisation();
    }

    private Optional<String> registeredName(String idOrTaxId) {
        return Ids.find(idOrTaxId)
                .flatMap(id -> organisations.known(List.of(id)).stream().findFirst())
                .map(Organisation::name)
                .or(() -> organisations.withTaxId(idOrTaxId));
    }
}
