package org.hito.assurance.analysis;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The statistics of a process: the duration and on-time rate of each step, and how often each path is taken.
 *
 * @param community whether all initiatives are counted, or only the reader's own
 * @param anonymous whether small counts are withheld and the others rounded
 * @param releases the numbers of the releases that contain the process, newest first
 * @param comparison the metrics of the second release, if one was asked for
 */
@Schema(name = "ProcessPerformance")
public record PerformanceReport(
        String model,
        String name,
        boolean community,
        boolean anonymous,
        List<Integer> releases,
        ReleaseMetrics metrics,
        @Nullable ReleaseMetrics comparison) {

    /**
     * @param release null for all releases together
     * @param version the version of the model that shows these steps
     */
    @Schema(name = "ReleasePerformance")
    public record ReleaseMetrics(
            @Nullable Integer release, int version, List<StepMetrics> steps, List<PathMetrics> paths) {}

    /**
     * @param cases how often the step was completed; null if withheld
     * @param onTimePercent the share completed by the due date, among the completed and the overdue tasks
     */
    @Schema(name = "StepPerformance")
    public record StepMetrics(
            String element,
            String name,
            @Nullable Integer cases,
            @Nullable Long medianSeconds,
            @Nullable Integer onTimePercent) {

        public @Nullable Duration median() {
            return medianSeconds == null ? null : Duration.ofSeconds(medianSeconds);
        }
    }

    /**
     * @param question the name of the gateway or step at which the path starts
     * @param cases how often the path was taken; null if withheld
     * @param percent its share of the passages through that gateway or step
     */
    @Schema(name = "PathPerformance")
    public record PathMetrics(
            String flow,
            String question,
            String name,
            @Nullable Integer cases,
            @Nullable Integer percent) {}
}
