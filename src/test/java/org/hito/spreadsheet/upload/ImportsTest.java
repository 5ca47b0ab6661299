package org.hito.spreadsheet.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.hito.identity.erasure.DataErased;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ImportField;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.mapping.ImportTarget;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;

@HitoTest
class ImportsTest {

    private static final String PREVIEW = "/preview/";

    @Autowired
    Imports imports;

    @Autowired
    UploadStore store;

    @Autowired
    ImportProgress progress;

    @Autowired
    CurrentUser currentUser;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    ApplicationEventPublisher events;

    private final Prices prices = new Prices();

    private static final class Prices implements Importer {

        private final String name = UUID.randomUUID().toString();
        private boolean allowed = true;

        @Override
        public String name() {
            return name;
        }

        @Override
        public ImportSchema authorisedSchema(@Nullable UUID scope) {
            if (!allowed) {
                throw new NotAllowed("problem.not-signed-in");
            }
            ImportField price = ImportField.of("price", Message.text("Price"), ImportField.Type.NUMBER)
                    .asRequired();
            return () -> List.of(new ImportTarget(
                    "prices",
                    Message.text("Prices"),
                    List.of(price),
                    new Vocabulary<String>().add("price", List.of("price"))));
        }

        @Override
        public String uploadPath(@Nullable UUID scope) {
            return "/prices";
        }

        @Override
        public String preview(Upload upload, ImportProgress.Task task) {
            if (upload.mapping().sheet().sheet().lines().size() > 1) {
                throw new BadInput("problem.sheet-lines", 1);
            }
            return PREVIEW + upload.id();
        }
    }

    @Test
    void remembersColumnsButNotTheDecimalSign() {
        UUID first = id(upload("item;cost\na;1.250"));
        Answers answers = new Answers(Map.of("column.B", "price", "decimal.B", "POINT"));
        asOwner(() -> imports.preview(prices, imports.open(prices, first, answers)));
        assertThat(open(first).mapping().settled()).isTrue();
        assertThat(asOwner(() -> store.summary(first)).orElseThrow().remarks())
                .extracting(Remark::code)
                .containsExactly("UNUSED_COLUMN");

        String sameHeadings = upload("Item;Cost\nb;7");
        assertThat(sameHeadings).isEqualTo(Upload.columnsPath(id(sameHeadings)));
        assertThat(open(id(sameHeadings)).mapping().sheet().columns("price")).containsExactly(1);
        String ambiguous = upload("item;cost\nb;2,500");
        assertThat(ambiguous).isEqualTo(Upload.columnsPath(id(ambiguous)));
        assertThat(open(id(ambiguous)).mapping().openQuestions())
                .extracting(Question::key)
                .containsExactly("decimal.B");
    }

    @Test
    void onlyTheOwnerOpensAnUploadAndOnlyWhilePermitted() {
        UUID id = id(upload("price\n7"));
        ActingUser other = ActingUser.person(as.view("professional").id());

        assertThatThrownBy(() -> currentUser.as(other, () -> imports.open(prices, id)))
                .isInstanceOf(NotFound.class);
        assertThat(currentUser.as(other, () -> store.summary(id))).isEmpty();
        assertThat(currentUser.as(other, () -> store.delete(id))).isFalse();
        assertThatThrownBy(() -> asOwner(() -> imports.open(new Prices(), id))).isInstanceOf(NotFound.class);
        prices.allowed = false;
        assertThatThrownBy(() -> open(id)).isInstanceOf(NotAllowed.class);
    }

    @Test
    void aRejectedFileStoresNothingAndKeepsTheEarlierUpload() {
        UUID earlier = id(upload("price\n7"));

        assertThatThrownBy(() -> upload("price\n7\n8")).isInstanceOf(BadInput.class);

        assertThat(stored()).containsExactly(earlier);
        assertThat(asOwner(progress::mine)).isEmpty();
    }

    @Test
    void deletesUploadsAfterAWeek() {
        UUID id = id(upload("price\n7"));

        ageAndExpire(id, 6);
        assertThat(stored()).containsExactly(id);
        ageAndExpire(id, 2);
        assertThat(stored()).isEmpty();
    }

    @Test
    void anErasureDeletesUploads() {
        upload("price\n7");

        events.publishEvent(new DataErased());

        assertThat(stored()).isEmpty();
    }

    @Test
    void showsProgressAndRejectsASecondUploadMeanwhile() {
        try (ImportProgress.Task task = asOwner(() -> progress.begin("first.csv"))) {
            task.expect(200);
            task.advance(50);
            asOwner(() -> progress.track("parallel.csv")).close();

            assertThatThrownBy(() -> upload("price\n7")).isInstanceOf(StateConflict.class);
            assertThat(asOwner(progress::mine).orElseThrow().percent()).isEqualTo(25);
        }
    }

    private void ageAndExpire(UUID id, int days) {
        jdbc.update("UPDATE spreadsheet_upload SET at = at - make_interval(days => ?) WHERE id = ?", days, id);
        store.deleteExpired();
    }

    private List<UUID> stored() {
        return jdbc.queryForList("SELECT id FROM spreadsheet_upload WHERE importer = ?", UUID.class, prices.name());
    }

    private String upload(String text) {
        return asOwner(() -> imports.start(prices, null, List.of(UploadedFile.pasted(text))));
    }

    private Upload open(UUID id) {
        return asOwner(() -> imports.open(prices, id));
    }

    private <T> T asOwner(Supplier<T> work) {
        return currentUser.as(ActingUser.person(as.view("director").id()), work);
    }

    private static UUID id(String path) {
        return UUID.fromString(path.substring(path.lastIndexOf('/') + 1));
    }
}
