package org.hito.creation.questionnaire;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.platform.scheduling.OnTheHour;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Stores each export under a code that its file shows. Equal downloads share one code. */
@Component
public class QuestionnaireExports {

    public static final Pattern CODE = Pattern.compile("HITO-[0-9A-F]{12}");

    private static final Duration RETENTION = Duration.ofDays(365);

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    private final JdbcClient jdbc;
    private final Clock clock;

    QuestionnaireExports(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /** Returns its code. */
    String add(UUID initiative, QuestionnaireExport export) {
        String content = JSON.writeValueAsString(export);
        String code = "HITO-"
                + DigestUtils.sha256Hex(initiative + content).substring(0, 12).toUpperCase(Locale.ROOT);
        jdbc.sql("""
                        INSERT INTO creation_word_export (initiative, code, content, exported_at) VALUES (?, ?, ?, ?)
                        ON CONFLICT DO NOTHING
                        """)
                .params(initiative, code, content, Timestamp.from(clock.instant()))
                .update();
        return code;
    }

    public Optional<QuestionnaireExport> find(UUID initiative, String code) {
        return jdbc.sql("SELECT content FROM creation_word_export WHERE initiative = ? AND code = ?")
                .params(initiative, code)
                .query((row, _) -> JSON.readValue(row.getString(1), QuestionnaireExport.class))
                .optional();
    }

    @OnTheHour
    public void deleteExpired() {
        jdbc.sql("DELETE FROM creation_word_export WHERE exported_at < ?")
                .param(Timestamp.from(clock.instant().minus(RETENTION)))
                .update();
    }
}
