package org.hito.operation.year.query;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.council.item.MatterType;
import org.hito.council.round.RestrictedDocuments;
import org.hito.council.round.RoundAccess;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.document.YearDocument;
import org.hito.operation.year.document.YearDocumentChanged;
import org.hito.operation.year.document.YearDocumentRecords;
import org.hito.operation.year.document.YearDocuments;
import org.hito.operation.year.document.YearSubmissionTexts;
import org.hito.operation.year.document.YearView;
import org.hito.platform.Ids;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.ProblemException;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Loads an initiative's operating years and checks that the current user may read them. Its council and advisers can
 * read an annual plan as soon as it exists, except for members who have a conflict of interest with its content.
 */
@Component
public class VisibleYears {

    /** @param intact whether the content still has the hash that its readers were given */
    @Schema(name = "Frozen")
    public record FrozenDocument(YearDocument paper, YearView year, boolean intact) {}

    private final InitiativeAccess access;
    private final RoundAccess rounds;
    private final OperatingYearRepository operatingYearRepository;
    private final YearDocuments documents;
    private final YearSubmissionTexts text;
    private final RecordCheck records;
    private final JsonMapper json;
    private final AsOfReader asOfReader;
    private final Initiatives initiatives;

    VisibleYears(
            InitiativeAccess access,
            RoundAccess rounds,
            OperatingYearRepository operatingYearRepository,
            YearDocuments documents,
            YearSubmissionTexts text,
            RecordCheck records,
            JsonMapper json,
            AsOfReader asOfReader,
            Initiatives initiatives) {
        this.access = access;
        this.rounds = rounds;
        this.operatingYearRepository = operatingYearRepository;
        this.documents = documents;
        this.text = text;
        this.records = records;
        this.json = json;
        this.asOfReader = asOfReader;
        this.initiatives = initiatives;
    }

    /** Newest first, without a year whose planning was discarded. */
    public List<OperatingYear> of(UUID id) {
        List<OperatingYear> all = all(id);
        return all.stream()
                .filter(it -> !it.endedUnplanned()
                        || all.stream().noneMatch(earlier -> earlier.open() && earlier.number() < it.number()))
                .toList();
    }

    private List<OperatingYear> all(UUID id) {
        Initiative initiative = access.visible(id);
        if (access.sight(initiative) == Sight.BODY) {
            rounds.requireDossierAccess(id);
        }
        return operatingYearRepository.of(id);
    }

    public OperatingYear of(UUID initiative, int number) {
        return asOfReader.one(
                OperatingYear::begunAt,
                () -> all(initiative).stream()
                        .filter(it -> it.number() == number)
                        .findFirst()
                        .orElseThrow(() -> new NotFound("problem.year-not-found")));
    }

    /** Whether the current user is not recused from the years of an initiative that they see. */
    public boolean areReadable(UUID id) {
        return access.sight(access.visible(id)) != Sight.BODY || !rounds.areRestricted(id);
    }

    /** The same for several initiatives. */
    public Set<UUID> readableAmong(Set<UUID> ids) {
        Map<UUID, Sight> sights = ids.isEmpty() ? Map.of() : access.sights(initiatives.all(ids));
        Map<UUID, RestrictedDocuments> restricted =
                sights.containsValue(Sight.BODY) ? rounds.restrictedDocuments(ids) : Map.of();
        return ids.stream()
                .filter(it -> sights.get(it) != Sight.BODY
                        || !restricted
                                .getOrDefault(it, RestrictedDocuments.NONE)
                                .all())
                .collect(Collectors.toSet());
    }

    public List<YearDocument> documents(OperatingYear operatingYear) {
        return documents.of(operatingYear.id());
    }

    /** A frozen document as its body received it. */
    public FrozenDocument document(UUID initiative, int year, int number) {
        return asOfReader.one(it -> it.paper().at(), () -> known(initiative, year, number));
    }

    private FrozenDocument known(UUID initiative, int year, int number) {
        access.visible(initiative);
        OperatingYear of = operatingYearRepository.of(initiative).stream()
                .filter(it -> it.number() == year)
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.year-not-found"));
        YearDocument document = documents.of(of.id()).stream()
                .filter(it -> it.number() == number)
                .findFirst()
                .orElseThrow(() -> missing(of, number));
        if (document.item() != null) {
            rounds.requireDocumentAccess(document.item());
        } else if (!rounds.mayReadDocuments(MatterType.ANNUAL_PLAN, of.id())) {
            throw new NotAllowed("problem.recused");
        }
        try {
            return new FrozenDocument(document, json.readValue(document.content(), YearView.class), document.intact());
        } catch (JacksonException spoiled) {
            throw YearDocumentChanged.unreadable(text.documentTitle(document.kind(), year));
        }
    }

    /** Distinguishes a submitted document that was deleted outside Hito from one that never existed. */
    private ProblemException missing(OperatingYear operatingYear, int number) {
        String path = "/initiatives/%s/years/%d/papers/%d"
                .formatted(operatingYear.initiative(), operatingYear.number(), number);
        return records
                .in(Set.of(AuditStream.initiative(operatingYear.initiative())), Set.of(YearDocumentRecords.PAPER))
                .stream()
                .filter(it -> path.equals(it.path()) && it.table() == null)
                .findFirst()
                .<ProblemException>map(it -> {
                    Ids.find(it.ids().getOrDefault("item", "")).ifPresent(rounds::requireDocumentAccess);
                    return YearDocumentChanged.gone(path);
                })
                .orElseGet(() -> new NotFound("problem.year-not-found"));
    }

    /** The document's title, in the reader's language. */
    public String title(FrozenDocument document) {
        return text.documentTitle(document.paper().kind(), document.year().year());
    }
}
