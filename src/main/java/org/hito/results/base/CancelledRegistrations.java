package org.hito.results.base;

import java.time.LocalDate;
import java.util.List;
import org.hito.initiative.InitiativeAccess;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.i18n.DateFormatter;
import org.hito.spreadsheet.mapping.Message;
import org.springframework.context.MessageSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Warns the team and auditors, on a firm's page, that an initiative's newest mercantile register extract lists the firm's
 * registration as cancelled.
 */
@Component
class CancelledRegistrations implements OrganisationProfileSource {

    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final DateFormatter dateFormatter;
    private final MessageSource texts;

    CancelledRegistrations(JdbcClient jdbc, InitiativeAccess access, DateFormatter dateFormatter, MessageSource texts) {
        this.jdbc = jdbc;
        this.access = access;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
    }

    @Override
    public List<String> signs(Organisation organisation) {
        TaxId nit = organisation.taxId();
        if (nit == null) {
            return List.of();
        }
        return access.bindWithoutSeats(jdbc.sql("""
                        SELECT it.as_of FROM results_extract it WHERE it.cancelled @> ARRAY[:nit::bigint]
                        AND it.id = (SELECT n.id FROM results_extract n WHERE n.initiative = it.initiative AND NOT n.withdrawn
                                     ORDER BY n.as_of DESC, n.number DESC LIMIT 1)
                        AND (SELECT %s FROM initiative_view i WHERE i.id = it.initiative) LIMIT 1
                        """.formatted(InitiativeAccess.SEEN)))
                .param("nit", FirmCounter.number(nit))
                .query((row, index) -> Message.of(
                                "base.cancelled.sign", dateFormatter.day(row.getObject(1, LocalDate.class)))
                        .in(texts))
                .list();
    }
}
