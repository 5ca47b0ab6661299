package org.hito.identity.community;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Row;
import org.hito.audit.record.Aspect;
import org.hito.audit.record.Baseline;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RecordedBaselines;
import org.hito.identity.IdentityAuditEvents;
import org.hito.platform.AsOfTime;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Declares the record type (entity metadata) for the community's settings. It compares their stored values with the
 * audit log to detect tampering.
 */
@Component
class CommunityRecords implements RecordDeclaration {

    /**
     * The settings that a migration stores, or that an earlier release stored, without an audit entry. Each is logged once, at the
     * first start after it was added here. Any other setting without an entry is reported.
     */
    static final List<String> STORED_BY_UPGRADES = List.of("PROMOTER_COUNCIL", "REGION");

    private static final String KIND = "community-setting";
    private static final String PAGE = "/community";
    private static final String NAME = "communitySetting";
    private static final String VALUE = "settingValue";

    /** A logo's name is the beginning of its SHA-256, so a changed picture gives another value. */
    private static final String SETTINGS = """
            SELECT s.name, coalesce(left(encode(sha256(l.content), 'hex'), 12) || '.png', s.value) AS value
            FROM community_setting s LEFT JOIN community_logo l ON l.name = s.value
            """;

    private static final String NEVER_LOGGED = """
            SELECT s.value FROM community_setting s WHERE s.name = ? AND NOT EXISTS (
              SELECT 1 FROM audit_entry e JOIN audit_value v USING (stream, seq)
              WHERE e.stream = 'system' AND e.event IN (?, ?) AND audit_readable(v.data) ->> 'communitySetting' = s.name)
            """;

    private final JdbcClient jdbc;
    private final RecordedBaselines baselines;

    CommunityRecords(JdbcClient jdbc, RecordedBaselines baselines) {
        this.jdbc = jdbc;
        this.baselines = baselines;
    }

    static AuditEntry stored(String setting, String value) {
        return AuditEntry.of(AuditStream.SYSTEM, IdentityAuditEvents.COMMUNITY_SETTING_STORED)
                .with(NAME, setting)
                .with(VALUE, value);
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of(KIND, "community_setting")
                .parts("community_logo")
                .events(IdentityAuditEvents.COMMUNITY_SETTING_CHANGED, IdentityAuditEvents.COMMUNITY_SETTING_STORED)
                .with(STORED_BY_UPGRADES.stream().map(this::baseline).toArray(Aspect[]::new))
                .comparedBy(() -> List.of(new Comparison(
                                KIND,
                                Set.of(
                                        IdentityAuditEvents.COMMUNITY_SETTING_CHANGED,
                                        IdentityAuditEvents.COMMUNITY_SETTING_STORED),
                                List.of(NAME),
                                List.of(VALUE),
                                match(),
                                new SettingRows(),
                                Reading::unlessErased)
                        .since(VALUE)
                        .alwaysEntered())));
    }

    /**
     * A migration dates its row by the database's clock, and the baseline its entry by Hito's. So an earlier day may have the entry
     * without the row.
     */
    private static Match match() {
        return AsOfTime.read() == null ? Match.LAST : Match.COPY;
    }

    private Baseline baseline(String setting) {
        return new Baseline(
                baselineName(setting),
                () -> neverLogged(setting).map(it -> stored(setting, it)).stream()
                        .toList());
    }

    private static String baselineName(String setting) {
        return KIND + ":" + setting;
    }

    private Optional<String> neverLogged(String setting) {
        return jdbc.sql(NEVER_LOGGED)
                .params(
                        setting,
                        IdentityAuditEvents.COMMUNITY_SETTING_CHANGED,
                        IdentityAuditEvents.COMMUNITY_SETTING_STORED)
                .query(String.class)
                .optional();
    }

    private final class SettingRows implements Comparison.Rows {

        @Override
        public List<Row> all() {
            Set<String> recorded = baselines.names();
            List<String> awaitingBaseline = STORED_BY_UPGRADES.stream()
                    .filter(it -> !recorded.contains(baselineName(it))
                            && neverLogged(it).isPresent())
                    .toList();
            return jdbc
                    .sql(SETTINGS)
                    .query((row, n) -> new Row(
                            AuditStream.SYSTEM,
                            Map.of(NAME, row.getString("name")),
                            Collections.singletonMap(VALUE, row.getString("value")),
                            PAGE))
                    .list()
                    .stream()
                    .filter(it ->
                            !awaitingBaseline.contains(String.valueOf(it.ids().get(NAME))))
                    .toList();
        }

        @Override
        public boolean areOn(String page) {
            return page.equals(PAGE);
        }

        @Override
        public List<Row> on(String page) {
            return areOn(page) ? all() : List.of();
        }
    }
}
