package org.hito.workflow.validation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;
import org.springframework.core.io.ClassPathResource;

/**
 * Recognises the Spanish texts that released versions of Hito shipped in their models and forms. A chamber's copy of
 * such a file then keeps its English translation after Hito rewords the Spanish.
 */
final class ReleasedTexts {

    static final String FILE = "region/released-texts.txt";

    private static final int LENGTH = 10;
    private static final Set<String> FINGERPRINTS = read();

    private ReleasedTexts() {}

    static boolean contains(String key, String text) {
        return FINGERPRINTS.contains(fingerprint(key, text));
    }

    static String fingerprint(String key, String text) {
        return DigestUtils.sha256Hex(key + "=" + text).substring(0, LENGTH);
    }

    private static Set<String> read() {
        try {
            return new ClassPathResource(FILE)
                    .getContentAsString(StandardCharsets.UTF_8)
                    .lines()
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
