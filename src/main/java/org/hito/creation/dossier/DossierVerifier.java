package org.hito.creation.dossier;

import java.util.Set;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.SharedAuditEvents;
import org.hito.document.FileIntegrityCheck;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that a submitted dossier and its files still match the hashes in the audit log. */
@Component
public class DossierVerifier {

    private final History history;
    private final FileIntegrityCheck files;
    private final JsonMapper json;

    DossierVerifier(History history, FileIntegrityCheck files, JsonMapper json) {
        this.history = history;
        this.files = files;
        this.json = json;
    }

    public boolean intact(FrozenDossier dossier) {
        return intact(dossier, changed(dossier.initiative(), json.readTree(dossier.content())));
    }

    /** @param changed its files that have been altered */
    boolean intact(FrozenDossier dossier, Set<String> changed) {
        String sha256 = DigestUtils.sha256Hex(dossier.content());
        return changed.isEmpty()
                && sha256.equals(dossier.sha256())
                && history.find(
                                AuditStream.initiative(dossier.initiative()),
                                SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED,
                                "item",
                                dossier.item().toString())
                        .map(it -> it.data() == null ? null : it.data().get("sha256"))
                        .filter(sha256::equals)
                        .isPresent();
    }

    /** Files of a dossier whose content is no longer what was uploaded. */
    Set<String> changed(UUID initiative, JsonNode dossier) {
        return files.changed(initiative, FormEntry.strings(dossier));
    }
}
