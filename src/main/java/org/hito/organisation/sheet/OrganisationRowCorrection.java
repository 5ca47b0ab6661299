package org.hito.organisation.sheet;

import java.util.HashSet;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.RegisterActorForm;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;

/**
 * The changes that a row of an imported spreadsheet makes to an organisation that is already registered.
 *
 * @param told the line's values; empty cells and mere spelling differences correct nothing
 * @param kindTold whether the kind comes from a column rather than from one answer for all lines
 */
public record OrganisationRowCorrection(UUID organisation, RegisterActorForm told, boolean kindTold) {

    /** The organisation with the line's values in these columns applied. */
    Organisation of(Organisation before, Predicate<Column> taken) {
        Organisation imported = told.organisation(before.id());
        return new Organisation(
                before.id(),
                taken.test(Column.NAME) && !alike(before.name(), imported.name()) ? imported.name() : before.name(),
                taken.test(Column.TAX_ID) && before.taxId() == null ? imported.taxId() : before.taxId(),
                taken.test(Column.KIND) && (kindTold || before.kind() == null) ? imported.kind() : before.kind(),
                taken.test(Column.SIZE) && imported.size() != null ? imported.size() : before.size(),
                taken.test(Column.CHAIN_LINKS)
                        ? links(before.chainLinks(), imported.chainLinks())
                        : before.chainLinks(),
                taken.test(Column.ANCHOR) && told.anchor() != null ? told.anchor() : before.anchor(),
                taken.test(Column.CONSTITUTED) && told.constituted() != null
                        ? told.constituted()
                        : before.constituted(),
                taken.test(Column.MUNICIPALITY)
                        ? town(before.municipality(), imported.municipality())
                        : before.municipality());
    }

    private static List<ChainLink> links(List<ChainLink> before, List<ChainLink> imported) {
        return imported.isEmpty() || new HashSet<>(before).equals(new HashSet<>(imported)) ? before : imported;
    }

    private static @Nullable String town(@Nullable String before, @Nullable String imported) {
        return imported == null || before != null && NameNormaliser.of(before).equals(NameNormaliser.of(imported))
                ? before
                : imported;
    }

    private static boolean alike(String before, String imported) {
        return NameNormaliser.withoutLegalForm(before)
                .replace(" ", "")
                .equals(NameNormaliser.withoutLegalForm(imported).replace(" ", ""));
    }
}
