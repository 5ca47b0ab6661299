package org.hito.spreadsheet.upload;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.TooLarge;
import org.hito.spreadsheet.file.CellBudget;
import org.hito.spreadsheet.file.ParsingMemory;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.mapping.Mapping;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The steps that all spreadsheet imports share: reading the files, mapping their columns and storing the upload. Each step
 * checks the importer's permission, and parses files before it opens a transaction.
 */
@Component
public class Imports {

    private static final int MAX_FILES = 20;

    /** The database sends a file as hexadecimal text, which is then decoded. */
    private static final int STORED_COPIES = 3;

    private final SheetReader reader;
    private final UploadStore store;
    private final RememberedLayouts layouts;
    private final ImportProgress progress;
    private final TransactionTemplate transaction;

    Imports(
            SheetReader reader,
            UploadStore store,
            RememberedLayouts layouts,
            ImportProgress progress,
            TransactionTemplate transaction) {
        this.reader = reader;
        this.store = store;
        this.layouts = layouts;
        this.progress = progress;
        this.transaction = transaction;
    }

    /** For the API: maps the files and stores nothing. */
    public Mapping read(Importer importer, @Nullable UUID scope, List<UploadedFile> files, Answers answers) {
        return map(importer.authorisedSchema(scope), files, answers);
    }

    /** For the API: stores the files and runs {@code preview} in the same transaction, so that a rejection stores nothing. */
    public <T> T store(
            Importer importer,
            @Nullable UUID scope,
            List<UploadedFile> files,
            Answers answers,
            BiFunction<Upload, ImportProgress.Task, T> preview) {
        try (ImportProgress.Task task = progress.begin(UploadedFile.names(files))) {
            Upload upload = new Upload(UUID.randomUUID(), scope, files, read(importer, scope, files, answers));
            return inTransaction(() -> {
                store.add(importer, upload);
                return preview.apply(upload, task);
            });
        }
    }

    /** For pages: stores the files and returns the next path. That is the preview if every column is understood. */
    public String start(Importer importer, @Nullable UUID scope, List<UploadedFile> files) {
        try (ImportProgress.Task task = progress.begin(UploadedFile.names(files))) {
            Mapping proposed = read(importer, scope, files, Answers.NONE);
            if (proposed.singleSheet() && proposed.sheetNames().size() <= 1) {
                proposed.sheet().sheet().mustHaveLines();
            }
            AnswerMemory memory = memory(importer, scope);
            Optional<Answers> remembered = memory.recall(proposed);
            Mapping mapping = remembered.map(proposed::with).orElse(proposed);
            boolean understood = mapping.settled()
                    && (remembered.isPresent()
                            ? !memory.needsReview(proposed, mapping)
                            : mapping.sheets().stream()
                                    .allMatch(it -> it.unusedColumns().isEmpty()));
            Upload upload = new Upload(UUID.randomUUID(), scope, files, mapping);
            return inTransaction(() -> {
                store.add(importer, upload);
                return understood ? importer.preview(upload, task) : Upload.columnsPath(upload.id());
            });
        }
    }

    private AnswerMemory memory(Importer importer, @Nullable UUID scope) {
        return importer.memory(scope).orElseGet(() -> layouts.of(importer));
    }

    /** Parses one of the current user's uploads again, with the answers of its latest preview. */
    public Upload open(Importer importer, UUID id) {
        return open(importer, id, null);
    }

    /** @param answers replace the stored ones, unless null; they are not stored */
    public Upload open(Importer importer, UUID id, @Nullable Answers answers) {
        UploadStore.Stored stored = store.get(importer, id);
        ImportSchema schema = importer.authorisedSchema(stored.scope());
        try (ParsingMemory.Lease lease = reader.memory().lease()) {
            lease.reserve(STORED_COPIES * stored.bytes());
            List<UploadedFile> files = store.files(id);
            return new Upload(
                    id, stored.scope(), files, map(schema, files, answers == null ? stored.answers() : answers));
        }
    }

    /** Like {@link #open}, with further answers beside the stored ones. */
    public Upload openWith(Importer importer, UUID id, Answers more) {
        return open(importer, id, store.get(importer, id).answers().with(more));
    }

    /** Stores the answers of a settled upload, remembers its columns and returns the path of its preview. */
    public String preview(Importer importer, Upload upload) {
        try (ImportProgress.Task task = progress.begin(upload.fileName())) {
            return inTransaction(() -> {
                store.update(upload);
                memory(importer, upload.scope()).previewed(upload.mapping());
                return importer.preview(upload, task);
            });
        }
    }

    private Mapping map(ImportSchema schema, List<UploadedFile> files, Answers answers) {
        if (files.isEmpty()) {
            throw new BadInput("problem.import-no-file");
        }
        int allowed = schema.targets().size() == 1 ? 1 : MAX_FILES;
        if (files.size() > allowed) {
            throw new TooLarge("problem.import-files", allowed);
        }
        CellBudget used = new CellBudget();
        return Mapping.of(
                schema, files.stream().map(it -> it.open(reader, used)).toList(), answers);
    }

    private <T> T inTransaction(Supplier<T> work) {
        return Objects.requireNonNull(transaction.execute(status -> work.get()));
    }
}
