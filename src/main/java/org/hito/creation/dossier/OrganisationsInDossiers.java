package org.hito.creation.dossier;

import java.util.List;
import java.util.UUID;
import org.hito.annulment.DependentRecords.Dependent;
import org.hito.organisation.correction.OrganisationUses;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the submitted dossiers that name an organisation, which prevent the organisation from being annulled. */
@Component
class OrganisationsInDossiers implements OrganisationUses {

    private final JdbcClient jdbc;
    private final MessageSource messages;

    OrganisationsInDossiers(JdbcClient jdbc, MessageSource messages) {
        this.jdbc = jdbc;
        this.messages = messages;
    }

    @Override
    public List<Dependent> of(UUID organisation, String[] terms, UUID[] initiatives) {
        return jdbc.sql(
                        "SELECT id, initiative, phase, round FROM creation_dossier WHERE initiative = ANY (:initiatives) AND "
                                + IN_CONTENT + " ORDER BY at, id")
                .param("initiatives", initiatives)
                .param("terms", terms)
                .query((row, n) -> new Dependent(
                        "dossier",
                        row.getObject("id", UUID.class),
                        text("organisation.dependent.dossier", text("Phase." + row.getString("phase"))),
                        "/initiatives/%s/dossier?phase=%s&round=%d"
                                .formatted(row.getString("initiative"), row.getString("phase"), row.getInt("round"))))
                .list();
    }

    private String text(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
