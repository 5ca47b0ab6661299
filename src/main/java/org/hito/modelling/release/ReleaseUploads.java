package org.hito.modelling.release;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.TooLarge;
import org.hito.workflow.validation.RegionTranslations;
import org.springframework.stereotype.Component;
import org.springframework.web.multipart.MultipartFile;

/**
 * Turns the process models and forms that an administrator uploads into a new draft model release, or adds them to an
 * existing draft.
 */
@Component
public class ReleaseUploads {

    public static final int MAX_UPLOAD_BYTES = 5 << 20;
    public static final String DEFAULT_MODULE = "creation";

    private final ModelReleases releases;
    private final People people;

    ReleaseUploads(ModelReleases releases, People people) {
        this.releases = releases;
        this.people = people;
    }

    /** An archive is a whole release, like a folder. Single files are changes to the active release. */
    public ModelRelease createDraft(String description, List<MultipartFile> sent, String module) throws IOException {
        people.require(Role.ADMINISTRATOR);
        UUID active = releases.active().id();
        UploadedFiles upload = read(sent, active, module);
        SortedMap<String, byte[]> files = upload.hasArchive() ? new TreeMap<>() : releases.ownFiles(active);
        files.putAll(withEnglish(files, upload));
        return releases.draft(description, active, files);
    }

    public ModelRelease addTo(ModelRelease draft, int revision, List<MultipartFile> sent, String module)
            throws IOException {
        releases.mayEdit(draft).require();
        UploadedFiles upload = read(sent, draft.id(), module);
        return releases.save(draft.id(), revision, withEnglish(releases.ownFiles(draft.id()), upload), Set.of());
    }

    /** The English texts of steps and questions that the upload removes go with them. */
    private static Map<String, byte[]> withEnglish(Map<String, byte[]> own, UploadedFiles upload) {
        Map<String, byte[]> files = new TreeMap<>(upload.files());
        files.putAll(RegionTranslations.afterReplacing(own, upload.files()));
        return files;
    }

    private UploadedFiles read(List<MultipartFile> sent, UUID release, String module) throws IOException {
        long size = sent.stream().mapToLong(MultipartFile::getSize).sum();
        if (size == 0) {
            throw new BadInput("problem.model-release-no-file");
        }
        if (size > MAX_UPLOAD_BYTES) {
            throw new TooLarge("problem.model-release-upload-too-large", TooLarge.megabytes(MAX_UPLOAD_BYTES));
        }
        UploadedFiles upload = new UploadedFiles(releases.allFiles(release).keySet(), module);
        for (MultipartFile file : sent) {
            upload.add(Objects.requireNonNullElse(file.getOriginalFilename(), ""), file.getBytes());
        }
        upload.placeLooseForms();
        return upload;
    }
}
