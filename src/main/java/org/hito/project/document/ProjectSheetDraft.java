package org.hito.project.document;

import java.time.Instant;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.platform.text.CanonicalJson;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectSheet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A project sheet (the frozen description of a project) that is about to be submitted to a council: its content, hash and
 * future URL.
 */
public record ProjectSheetDraft(Project project, int number, String content, String sha256) {

    public static ProjectSheetDraft of(Project project, int number, JsonNode content) {
        String canonical = CanonicalJson.of(content);
        return new ProjectSheetDraft(project, number, canonical, DigestUtils.sha256Hex(canonical));
    }

    public String href() {
        return "/projects/%s/sheets/%d".formatted(project.id(), number);
    }

    public ProjectSheet asked(UUID body, @Nullable UUID item, @Nullable UUID request, Instant at) {
        return new ProjectSheet(
                UUID.randomUUID(), project.id(), project.gate(), number, body, item, request, content, sha256, at);
    }
}
