package org.hito.council.minutes;

import java.io.IOException;
import org.apache.commons.codec.digest.DigestUtils;
import org.erdtman.jcs.JsonCanonicalizer;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Serialises the text of minutes as canonical JSON (RFC 8785), so that the same text always has the same digest. */
@Component
public class CanonicalMinutesText {

    /** The text of minutes in Spanish and English. */
    public record Bilingual(MinutesText es, MinutesText en) {}

    private final JsonMapper json;

    CanonicalMinutesText(JsonMapper json) {
        this.json = json;
    }

    public String write(Object text) {
        try {
            return new JsonCanonicalizer(json.writeValueAsString(text)).getEncodedString();
        } catch (IOException e) {
            throw new IllegalArgumentException("Not canonical JSON", e);
        }
    }

    public Bilingual read(String kept) {
        return json.readValue(kept, Bilingual.class);
    }

    public String digest(MinutesText text) {
        return DigestUtils.sha256Hex(write(text));
    }
}
