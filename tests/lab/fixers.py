"""All drills that follow advice, by the name of their record."""
import fixes
import plans

FIXERS = {**fixes.FIXERS, **plans.PLAN_FIXERS}
