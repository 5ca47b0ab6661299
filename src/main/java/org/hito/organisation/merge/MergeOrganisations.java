package org.hito.organisation.merge;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.form.FieldError;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Ids;
import org.hito.platform.Permission;

/**
 * The command that merges a duplicate organisation into the one in the URL. It has a custom page instead of a generated
 * one, to compare the two side by side.
 */
@CommandRoute(
        name = "merge-actors",
        summary = "Merge another organisation into this one; the other remains as a record that points here",
        page = "/actors/{id}/merge",
        operation = "merge_merge",
        customPage = true)
@Irreversible("confirm.merge")
public class MergeOrganisations implements InputCommand<Organisation, MergeRequest, MergeOrganisations.Survivor> {

    private static final int ID_LENGTH = 36;

    /** @param merged the organisation that now points to this one */
    public record Survivor(UUID id, String name, UUID merged) {}

    private final OrganisationMerger merger;
    private final Organisations organisations;

    MergeOrganisations(OrganisationMerger merger, Organisations organisations) {
        this.merger = merger;
        this.organisations = organisations;
    }

    @Override
    public Permission permission(Organisation survivor) {
        return organisations.permission();
    }

    @Override
    public Survivor execute(Organisation survivor, MergeRequest input, InputCheck check) {
        String other = check.text("other", input.other(), ID_LENGTH);
        String grounds = check.grounds(input.grounds());
        check.validate();
        Set<MergeField> taken = fields(Objects.requireNonNullElse(input.take(), List.of()), check);
        check.validate();
        UUID merged =
                organisations.get(Ids.of(other, "problem.actor-not-found")).id();
        UUID primary = Optional.ofNullable(input.primaryInitiative())
                .flatMap(Ids::find)
                .orElse(null);
        Organisation after = merger.execute(survivor.id(), merged, taken, primary, grounds);
        return new Survivor(after.id(), after.name(), merged);
    }

    private static Set<MergeField> fields(List<String> keys, InputCheck check) {
        Set<MergeField> fields = EnumSet.noneOf(MergeField.class);
        for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i);
            FieldError unknown = FieldError.of("take[" + i + "]", "option");
            Arrays.stream(MergeField.values())
                    .filter(it -> it.key().equals(key))
                    .findFirst()
                    .ifPresentOrElse(fields::add, () -> check.add(unknown));
        }
        return fields;
    }
}
