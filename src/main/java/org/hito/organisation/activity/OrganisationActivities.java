package org.hito.organisation.activity;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.record.Aspect;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.organisation.activity.OrganisationActivity.CiiuRevision;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationLiveTable;
import org.hito.organisation.register.Organisations;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Reads organisations' economic activity codes and declares their record type. Anyone who may read the directory of
 * organisations may read them.
 */
@Component
public class OrganisationActivities implements RecordDeclaration {

    static final RecordType<OrganisationActivity> TYPE = RecordType.<OrganisationActivity>communityWide(
                    "organisation-activity", "organisation_activity")
            .shownWithin("/actors/{id}", "id")
            .keepsOrganisation("id")
            .events(OrganisationAuditEvents.ACTIVITIES_SET)
            .with(new Aspect.Amended(Organisations.AMENDABLE))
            .identifiedBy("activitiesOf", OrganisationActivity::organisation)
            .audited("ciiuRevision", "revision", OrganisationActivity::revision)
            .audited("mainActivityCode", "main_code", OrganisationActivity::mainCode)
            .audited("otherActivityCodes", "other_codes", OrganisationActivity::otherCodes)
            .logged("organisation", OrganisationActivity::organisation)
            .logged("name", OrganisationActivity::name);

    /** An organisation without codes of its own has those of one that was merged into it. */
    private static final String WITH_CODES = """
            organisation it CROSS JOIN LATERAL (
              SELECT a.* FROM organisation_activity a JOIN organisation o ON o.id = a.id
              WHERE o.id = it.id OR o.merged_into = it.id ORDER BY o.id <> it.id, o.id LIMIT 1) codes
            """;

    private final JdbcClient jdbc;
    private final Organisations organisations;

    OrganisationActivities(JdbcClient jdbc, Organisations organisations) {
        this.jdbc = jdbc;
        this.organisations = organisations;
    }

    public OrganisationActivity of(Organisation organisation) {
        return jdbc.sql("SELECT it.id AS organisation, it.name, codes.* FROM " + WITH_CODES + "WHERE it.id = ?")
                .param(organisation.id())
                .query(Rows.of(OrganisationActivity.class))
                .optional()
                .orElseGet(() ->
                        new OrganisationActivity(organisation.id(), organisation.name(), CiiuRevision.FOURTH, "", ""));
    }

    /** The same for many organisations. Those that do not exist are left out. */
    Map<UUID, OrganisationActivity> of(Collection<UUID> ids) {
        Map<UUID, OrganisationActivity> found = new HashMap<>();
        organisations
                .known(ids)
                .forEach(it ->
                        found.put(it.id(), new OrganisationActivity(it.id(), it.name(), CiiuRevision.FOURTH, "", "")));
        // Each row is found by its key, also while the statistics do not yet know the rows of a running import.
        jdbc.sql("""
                        SELECT o.organisation, o.name, codes.* FROM (
                          SELECT id AS organisation, name, id FROM organisation WHERE id = ANY (:ids)
                          UNION ALL SELECT it.id, it.name, merged.id FROM organisation merged
                          JOIN organisation it ON it.id = merged.merged_into WHERE merged.merged_into = ANY (:ids)) o
                        CROSS JOIN LATERAL (SELECT * FROM organisation_activity WHERE id = o.id OFFSET 0) codes
                        ORDER BY o.id = o.organisation, o.id DESC
                        """)
                .param("ids", ids.toArray(UUID[]::new))
                .query(Rows.of(OrganisationActivity.class))
                .list()
                .forEach(it -> found.put(it.organisation(), it));
        return found;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        Searchable byCode = Searchable.of(
                        "activity-code",
                        "organisation_activity it JOIN organisation o ON o.id = it.id AND o.merged_into IS NULL",
                        "o.name",
                        "/actors/{it.id}")
                .matching("it.main_code || ' ' || it.other_codes")
                .noting("concat_ws(', ', nullif(it.main_code, ''), nullif(it.other_codes, ''))")
                .withoutInitiative()
                .visibleIf(scope -> String.valueOf(organisations.mayRead()));
        return List.of(TYPE.searchable(byCode)
                .liveTable(OrganisationLiveTable.rows("activity-codes", WITH_CODES, organisations)
                        .text("name", "it.name")
                        .code("revision", "codes.revision", "CiiuRevision")
                        .text("mainCode", "nullif(codes.main_code, '')")
                        .text("otherCodes", "nullif(codes.other_codes, '')")));
    }
}
