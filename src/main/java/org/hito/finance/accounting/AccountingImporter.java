package org.hito.finance.accounting;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.FundedProjectLookup;
import org.hito.finance.ledger.EntryOrigins;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Ids;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.problem.NotFound;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.upload.AnswerMemory;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.upload.Importer;
import org.hito.spreadsheet.upload.Imports;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadedFile;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Plugs the import of receipts and expenses from an accounting spreadsheet into the shared upload and column-mapping
 * steps. Any member of the initiative's team may import.
 */
@Component
public class AccountingImporter implements Importer {

    static final String NAME = "accounting";

    private static final String NOT_FOUND = "problem.import-not-found";

    private final Imports imports;
    private final Contributions contributions;
    private final FundedProjectLookup projects;
    private final Organisations organisations;
    private final InitiativeAccess access;
    private final TeamAccess team;
    private final MessageSource texts;
    private final ImportMemory memory;
    private final EntryOrigins origins;

    AccountingImporter(
            Imports imports,
            Contributions contributions,
            FundedProjectLookup projects,
            Organisations organisations,
            InitiativeAccess access,
            TeamAccess team,
            MessageSource texts,
            ImportMemory memory,
            EntryOrigins origins) {
        this.imports = imports;
        this.contributions = contributions;
        this.projects = projects;
        this.organisations = organisations;
        this.access = access;
        this.team = team;
        this.texts = texts;
        this.memory = memory;
        this.origins = origins;
    }

    @Override
    public String name() {
        return NAME;
    }

    /** The initiative, if the current user may import into it. */
    public Initiative authorised(UUID id) {
        Initiative initiative = access.requireWorkAccess(id);
        team.memberPermission(initiative).require();
        return initiative;
    }

    @Override
    public ImportSchema authorisedSchema(@Nullable UUID scope) {
        return new AccountingSchema(
                texts, sources(authorised(Objects.requireNonNull(scope)).id()), false);
    }

    @Override
    public String uploadPath(@Nullable UUID scope) {
        return "/initiatives/" + scope + "/movements/imports";
    }

    @Override
    public String preview(Upload upload, ImportProgress.Task progress) {
        read(upload, texts);
        return previewPath(upload);
    }

    @Override
    public Optional<AnswerMemory> memory(@Nullable UUID scope) {
        return Optional.of(mapping -> memory.recall(Objects.requireNonNull(scope), mapping));
    }

    public String previewPath(Upload upload) {
        return uploadPath(upload.scope()) + "/" + upload.id();
    }

    /** For the API: stores a file whose columns and size are valid. */
    public Upload store(UUID initiative, UploadedFile file, Answers given, boolean remember) {
        Answers answers = remember
                ? memory.recall(initiative, imports.read(this, initiative, List.of(file), given))
                        .orElse(given)
                : given;
        return imports.store(this, initiative, List.of(file), answers, (upload, task) -> {
            read(upload, texts);
            return upload;
        });
    }

    /** One of the current user's uploads for this initiative. */
    public Upload open(String initiative, String id) {
        UUID scope = authorised(Ids.ofInitiative(initiative)).id();
        Upload upload = imports.open(this, Ids.of(id, NOT_FOUND));
        if (!scope.equals(upload.scope())) {
            throw new NotFound(NOT_FOUND);
        }
        return upload;
    }

    /** Rejects a file without the required columns, without rows or with too many. */
    static AccountingFileReader read(Upload upload, MessageSource texts) {
        upload.mapping().requireValid(texts);
        return new AccountingFileReader(
                upload.mapping().sheet(), (AccountingSchema) upload.mapping().schema(), texts);
    }

    FundingSourceMatcher sources(UUID initiative) {
        Map<UUID, String> references = projects.owner().references(initiative);
        Map<UUID, FundingSourceMatcher.Project> known = new HashMap<>();
        projects.of(initiative)
                .forEach((id, name) ->
                        known.put(id, new FundingSourceMatcher.Project(id, name, references.getOrDefault(id, name))));
        List<Contribution> pledges = contributions.of(initiative);
        Map<UUID, @Nullable TaxId> taxIds = new HashMap<>();
        organisations
                .known(pledges.stream().map(Contribution::organisation).collect(Collectors.toSet()))
                .forEach(it -> taxIds.put(it.id(), it.taxId()));
        return new FundingSourceMatcher(
                pledges.stream()
                        .map(it -> new FundingSourceMatcher.Pledge(
                                it.id(),
                                it.contributor(),
                                taxIds.get(it.organisation()),
                                it.purpose(),
                                known.get(it.project()),
                                it.currency(),
                                it.cash()))
                        .toList(),
                List.copyOf(known.values()),
                origins.contributions(initiative));
    }
}
