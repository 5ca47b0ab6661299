package org.hito.annulment;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AssignableTypeFilter;

/**
 * A test fixture that enters one type of record by mistake, for {@link EveryRecordTypeTest} to correct and annul. That
 * test finds the implementations on the class path, and needs one for each type that can be annulled.
 */
public interface RecordSample {

    /**
     * @param enter enters the record through the API, and returns its id
     * @param correction the fields to correct; empty if the type can only be annulled
     * @param page the page or API path that shows the record with this id. It must accept {@code ?at=}; null if the past is not kept
     * @param wrong a text on that page that the correction replaces
     * @param right the text that replaces it
     */
    record Mistake(
            Supplier<String> enter,
            Map<String, Object> correction,
            @Nullable UnaryOperator<String> page,
            String wrong,
            String right) {}

    String type();

    /** Enters what the record needs beforehand. */
    Mistake prepare(MoneyFixture fixture);

    /** Further API paths whose answer must be the same after the annulment as before the record was entered. */
    default List<String> unchanged(MoneyFixture fixture) {
        return List.of();
    }

    /** What the {@link #stranger} gets for an annulment. It is 403 if that person may read the record. */
    default int strangerStatus() {
        return 404;
    }

    /** Who corrects and annuls the record. */
    default UUID user(MoneyFixture fixture) {
        return fixture.stage.director();
    }

    /** A person who may not annul the record. */
    default UUID stranger(MoneyFixture fixture) {
        return fixture.bean(CreationFixture.class).registered().director();
    }

    static List<RecordSample> all() throws ClassNotFoundException {
        ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AssignableTypeFilter(RecordSample.class));
        List<RecordSample> samples = new ArrayList<>();
        for (BeanDefinition found : scanner.findCandidateComponents("org.hito")) {
            samples.add((RecordSample) BeanUtils.instantiateClass(Class.forName(found.getBeanClassName())));
        }
        return samples;
    }
}
