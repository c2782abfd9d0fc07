package dev.understudy.projects.basket;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OpeningDayRealTimeTest {
  @Test
  void aRegionThatCrashedCatchesUp() {
    assertThat(OpeningDay.of(CourseBasket::new))
        .contains("europe crashes")
        .endsWith("all three regions list milk and rice");
  }
}
