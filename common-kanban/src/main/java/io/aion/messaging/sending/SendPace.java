package io.aion.messaging.sending;

import io.aion.messaging.SenderSettings;
import java.time.Duration;

/**
 * The state machine that throttles a sender after a nack from a full queue. The sender first waits for all outstanding
 * confirms and nacks. It then resends one message at a time with growing pauses, and returns to full speed after enough
 * consecutive confirms.
 */
sealed interface SendPace {

    int maxInFlight();

    SendPace afterConfirm();

    SendPace afterNack();

    /**
     * The fixed limits. Pauses grow tenfold, so that a long wait causes few resends.
     *
     * @param maxInFlight the maximum number of messages in flight at full speed
     * @param confirmsToFullSpeed the number of consecutive confirms that restores full speed
     */
    record PaceLimits(int maxInFlight, int confirmsToFullSpeed, Duration firstPause, Duration longestPause) {

        private static final int PAUSE_GROWTH_FACTOR = 10;

        static PaceLimits of(SenderSettings settings) {
            int maxInFlight = settings.strictOrder() ? 1 : settings.inFlight();
            return new PaceLimits(maxInFlight, settings.widenAfter(), settings.firstPause(), settings.longestPause());
        }

        SendPace initialState() {
            return new FullSpeed(this);
        }

        /** Returns a state that sends one message at a time, without a pause. */
        SendPace oneAtATime() {
            return new OneAtATime(this, 0, Duration.ZERO, Duration.ZERO);
        }

        private Duration nextPause(Duration pause) {
            if (pause.isZero()) {
                return firstPause;
            }
            Duration grownPause = pause.multipliedBy(PAUSE_GROWTH_FACTOR);
            return grownPause.compareTo(longestPause) > 0 ? longestPause : grownPause;
        }
    }

    /** Sends at full speed. */
    record FullSpeed(PaceLimits limits) implements SendPace {
        @Override
        public int maxInFlight() {
            return limits.maxInFlight;
        }

        @Override
        public SendPace afterConfirm() {
            return this;
        }

        @Override
        public SendPace afterNack() {
            return new Draining(limits);
        }
    }

    /** Sends nothing until all messages in flight are answered, so that the order for resending is known. */
    record Draining(PaceLimits limits) implements SendPace {
        @Override
        public int maxInFlight() {
            return 0;
        }

        @Override
        public SendPace afterConfirm() {
            return this;
        }

        @Override
        public SendPace afterNack() {
            return this;
        }

        /** Returns the state after all messages are answered. */
        OneAtATime afterDrain() {
            return new OneAtATime(limits, 0, limits.firstPause, limits.firstPause);
        }
    }

    /**
     * Sends one message at a time.
     *
     * @param confirmCount the number of consecutive confirms
     * @param pause the pause before the next message; may be zero
     * @param previousPause the pause after the latest nack, from which the next pause grows; zero after a confirm
     */
    record OneAtATime(PaceLimits limits, int confirmCount, Duration pause, Duration previousPause) implements SendPace {
        @Override
        public int maxInFlight() {
            return 1;
        }

        @Override
        public SendPace afterConfirm() {
            return confirmCount + 1 >= limits.confirmsToFullSpeed
                    ? new FullSpeed(limits)
                    : new OneAtATime(limits, confirmCount + 1, Duration.ZERO, Duration.ZERO);
        }

        @Override
        public SendPace afterNack() {
            Duration next = limits.nextPause(previousPause);
            return new OneAtATime(limits, 0, next, next);
        }

        boolean isLongestPause() {
            return pause.equals(limits.longestPause);
        }

        /** Returns the state after the pause has elapsed. */
        OneAtATime afterPause() {
            return new OneAtATime(limits, confirmCount, Duration.ZERO, previousPause);
        }
    }
}
