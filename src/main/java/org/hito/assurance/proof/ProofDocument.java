package org.hito.assurance.proof;

import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A document in a proof (a ZIP file that auditors verify offline).
 *
 * @param path its path in the ZIP, in characters that every file system accepts
 * @param kind its label is {@code proof.paper.<kind>}
 * @param name its display name, in the current language
 * @param home the owner under which it is listed
 * @param of the ids that identify it in the audit log
 * @param sealed where the audit log has its SHA-256, or null for a readable copy
 * @param from the entry that shows its origin, if other documents can have the same name
 * @param content null if the sealed content was deleted; the proof then lacks it, and its check reports that
 */
record ProofDocument(
        String path,
        String kind,
        Supplier<String> name,
        ProofDocumentOwner home,
        Map<String, String> of,
        @Nullable AuditValueLocation sealed,
        @Nullable AuditValueLocation from,
        ProofZip.@Nullable Content content) {

    ProofDocument(
            String path,
            String kind,
            Supplier<String> name,
            ProofDocumentOwner home,
            Map<String, String> of,
            @Nullable AuditValueLocation sealed,
            @Nullable Supplier<byte[]> content) {
        this(path, kind, name, home, of, sealed, null, content == null ? null : out -> out.write(content.get()));
    }

    boolean missing() {
        return content == null;
    }

    /** A document that exists in several languages is listed only in the reader's. */
    boolean isFor(Locale language) {
        return !path.matches(".*\\.(es|en)\\.[a-z]+") || path.contains("." + language.getLanguage() + ".");
    }
}
