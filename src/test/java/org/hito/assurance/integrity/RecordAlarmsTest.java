package org.hito.assurance.integrity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.audit.RecordAlarm;
import org.hito.audit.RecordAlarms;
import org.hito.audit.RecordCheck;
import org.hito.audit.record.Baseline;
import org.hito.audit.record.RecordTypes;
import org.hito.creation.phase.CreationFixture;
import org.hito.identity.community.CommunitySettingEditor;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;

/**
 * Checks that tampering with a record raises an alarm that stays on file after the change is undone, and that data from
 * before an upgrade raise none.
 */
@HitoTest
class RecordAlarmsTest {

    private static final String SETTING = "community-setting";

    @Autowired
    CreationFixture fixture;

    @Autowired
    RecordCheck records;

    @Autowired
    RecordAlarms alarms;

    @Autowired
    RecordTypes types;

    @Autowired
    CommunitySettingEditor settings;

    @Autowired
    AuditLog auditLog;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    List<MeterBinder> metrics;

    private UUID auditor;
    private UUID admin;

    @BeforeEach
    void people() {
        auditor = fixture.person("auditor", "AUDITOR");
        admin = fixture.person("admin", "ADMINISTRATOR");
    }

    @Test
    void aRecordThatIsPutBackKeepsItsAlarmWithBothValues() {
        UUID initiative = fixture.registered().initiative();
        String page = "/initiatives/" + initiative;
        String name = jdbc.queryForObject("SELECT name FROM initiative WHERE id = ?", String.class, initiative);

        for (int forgery = 1; forgery <= 2; forgery++) {
            jdbc.update("UPDATE initiative SET name = 'Nombre falso' WHERE id = ?", initiative);
            page(auditor, page);
            records.compare();
            assertThat(alarmsOf(initiative)).hasSize(forgery).first().matches(RecordAlarm::isOpen);
            assertThat(openAlarmsMetric()).isEqualTo(1);
            assertThat(api("/api/audit/alarms?state=STANDING")).contains("RECORD_DIFFERS", initiative.toString());
            assertThat(api("/api/audit/alarms"))
                    .contains(initiative.toString())
                    .startsWith(api("/api/audit/alarms?state=STANDING").replaceFirst("]$", ""));
            assertThat(api("/api/audit/alarms?state=SOLVED")).doesNotContain("\"solvedAt\":null");

            jdbc.update("UPDATE initiative SET name = ? WHERE id = ?", name, initiative);
            page(auditor, page);
            assertThat(alarmsOf(initiative)).hasSize(forgery).noneMatch(RecordAlarm::isOpen);
            assertThat(openAlarmsMetric()).isZero();
        }

        assertThat(api("/api/audit/alarms?state=STANDING")).doesNotContain(initiative.toString());
        assertThat(api("/api/audit/alarms")).contains("RECORD_DIFFERS", initiative.toString());
        assertThat(api("/api/audit/search?words=falso")).contains("audit.difference-found");
        assertThat(page(auditor, "/audit/system")).contains("Hito encontró un registro");
        assertThat(page(admin, "/audit/alarms")).contains(name).doesNotContain("Nombre falso");
        assertThat(page(auditor, "/")).contains("se encontró «Nombre falso»");
        Answer.of(mvc, 204, post("/api/audit/alarms/put-away").with(as.person(auditor)));
        assertThat(page(auditor, "/")).doesNotContain("Nombre falso");
        assertThat(page(auditor, "/audit/alarms")).contains("se encontró «Nombre falso»");
    }

    @Test
    void aForgedSettingIsNamedWhetherItWasInsertedChangedOrDeleted() {
        String name = "ACTIVATE_WITHOUT_VOTE";
        String insert = "INSERT INTO community_setting (name, value, changed_at) VALUES (?, ?, past_change())";
        jdbc.update(insert, name, "true");
        assertThat(forgedSettings()).containsExactly(name);
        assertThat(page(auditor, "/")).contains("Ajuste de la comunidad");
        jdbc.update("DELETE FROM community_setting WHERE name = ?", name);
        assertThat(forgedSettings()).isEmpty();
        assertThat(alarms.all()).anyMatch(it -> it.kind().equals(SETTING) && !it.isOpen());

        fixture.as(
                admin,
                () -> fixture.inTransaction(() -> {
                    settings.pin(name);
                    return name;
                }));
        assertThat(forgedSettings()).isEmpty();
        String value = jdbc.queryForObject("SELECT value FROM community_setting WHERE name = ?", String.class, name);
        jdbc.update("UPDATE community_setting SET value = 'true' || value WHERE name = ?", name);
        assertThat(forgedSettings()).containsExactly(name);
        jdbc.update("DELETE FROM community_setting WHERE name = ?", name);
        assertThat(forgedSettings()).containsExactly(name);
        jdbc.update(insert, name, value);
        assertThat(forgedSettings()).isEmpty();
    }

    @Test
    void aSettingThatAnUpgradeStoredIsLoggedByItsBaseline() {
        jdbc.update(
                "INSERT INTO community_setting (name, value, changed_at) VALUES ('REGION', 'Bello', past_change())");
        assertThat(forgedSettings()).as("the baseline has run at the start").containsExactly("REGION");

        fixture.inTransaction(() -> {
            types.all(Baseline.class).forEach(it -> it.entries().get().forEach(auditLog::record));
            return true;
        });

        assertThat(forgedSettings()).isEmpty();
    }

    private double openAlarmsMetric() {
        var registry = new SimpleMeterRegistry();
        metrics.stream()
                .filter(it -> it.getClass().getPackage().equals(RecordAlarms.class.getPackage()))
                .forEach(it -> it.bindTo(registry));
        return registry.get("hito.record.alarms").gauge().value();
    }

    private List<String> forgedSettings() {
        return records.compare().stream()
                .filter(it -> it.kind().equals(SETTING))
                .map(it -> it.ids().get("communitySetting"))
                .toList();
    }

    private List<RecordAlarm> alarmsOf(UUID initiative) {
        return alarms.all().stream()
                .filter(it -> it.stream().endsWith(initiative.toString()))
                .toList();
    }

    private String api(String path) {
        return Answer.of(mvc, 200, get(path).with(as.person(auditor)));
    }

    private String page(UUID reader, String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(reader)));
    }
}
