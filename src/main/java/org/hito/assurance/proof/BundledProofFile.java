package org.hito.assurance.proof;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.commons.codec.digest.DigestUtils;
import org.springframework.core.io.ClassPathResource;

/** The static files included in every proof (a ZIP file that auditors verify offline). */
enum BundledProofFile {
    README("README.txt"),
    STYLE("style.css"),
    PAGE("check.html"),
    PROGRAM("Verify.java");

    private final byte[] content;

    BundledProofFile(String name) {
        try {
            content = new ClassPathResource("proof/" + name).getContentAsByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    byte[] bytes() {
        return content.clone();
    }

    String sha256() {
        return DigestUtils.sha256Hex(content);
    }
}
