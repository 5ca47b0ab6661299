package org.hito.organisation.register;

import org.hito.audit.record.LiveTable;
import org.hito.platform.colombia.TaxId;

/** Defines the table of organisations that Excel and Power BI read through the REST API. It includes no contact persons. */
public final class OrganisationLiveTable {

    private OrganisationLiveTable() {}

    /** Starts a table whose row {@code it} is an organisation, with the read rule and the initiative filter of the register. */
    public static LiveTable rows(String name, String from, Organisations organisations) {
        return LiveTable.of(name, from, "/actors/{it.id}")
                .where("it.merged_into IS NULL")
                .visibleIf(scope -> String.valueOf(organisations.mayRead()))
                .filteredBy("""
                        EXISTS (SELECT 1 FROM actor a JOIN initiative_view i ON i.id = a.initiative
                                WHERE a.organisation = it.id AND i.id = :initiative AND %s)
                        """.formatted(ParticipantTable.SEEN));
    }

    static LiveTable of(Organisations organisations) {
        return rows("organisations", "organisation it", organisations)
                .text("name", "it.name")
                .text("taxId", "it.tax_id", digits -> new TaxId(digits).toString())
                .code("kind", "it.kind", "ActorKind")
                .code("size", "it.size", "FirmSize")
                .text("chainLinks", "nullif(array_to_string(it.chain_links, '; '), '')")
                .flag("anchor", "it.anchor")
                .flag("constituted", "it.constituted")
                .text("municipality", "it.municipality");
    }
}
